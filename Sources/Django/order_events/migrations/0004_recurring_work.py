from django.db import migrations


class Migration(migrations.Migration):
    """Renames only the model. Its table keeps its name, so neither operation changes the schema."""

    dependencies = [("order_events", "0003_replays_and_checks")]

    operations = [
        migrations.AlterModelTable("Timer", "order_events_timer"),
        migrations.RenameModel("Timer", "RecurringWork"),
    ]
