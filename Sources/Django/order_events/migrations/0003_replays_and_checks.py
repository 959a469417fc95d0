from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("order_events", "0002_jobs_and_timers")]

    operations = [
        migrations.AddField("row", "replay", models.BigIntegerField(null=True)),
        migrations.AddField("row", "runs_before_replay", models.IntegerField(null=True)),
        migrations.AddField("timer", "checked", models.FloatField(null=True)),
    ]
