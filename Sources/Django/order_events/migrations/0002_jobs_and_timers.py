from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("order_events", "0001_initial")]

    operations = [
        migrations.AddField("row", "job_id", models.CharField(max_length=255, null=True)),
        migrations.AddField("row", "reposted_at", models.DateTimeField(null=True)),
        migrations.AddField("row", "canceled_at", models.DateTimeField(null=True)),
        migrations.CreateModel(
            name="Timer",
            fields=[
                ("id", models.BigAutoField(primary_key=True, serialize=False)),
                ("backend", models.CharField(max_length=255)),
                ("name", models.CharField(max_length=255)),
                ("due", models.FloatField(default=0)),
                ("rule", models.TextField(default="")),
                ("last_run", models.UUIDField(null=True)),
            ],
            options={"default_permissions": (), "unique_together": {("backend", "name")}},
        ),
    ]
