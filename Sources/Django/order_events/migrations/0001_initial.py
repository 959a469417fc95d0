import uuid

import django.utils.timezone
from django.db import migrations, models


class Migration(migrations.Migration):
    initial = True

    dependencies = []

    operations = [
        migrations.CreateModel(
            name="Row",
            fields=[
                ("id", models.UUIDField(default=uuid.uuid4, primary_key=True, serialize=False)),
                ("backend", models.CharField(max_length=255)),
                ("path", models.TextField()),
                ("queue", models.CharField(max_length=255)),
                ("arguments", models.TextField(default="[[], {}]")),
                ("return_value", models.TextField(default="null")),
                ("status", models.CharField(default="READY", max_length=16)),
                ("errors", models.JSONField(default=list)),
                ("worker_ids", models.JSONField(default=list)),
                ("run_after", models.DateTimeField(null=True)),
                ("enqueued_at", models.DateTimeField(db_index=True, default=django.utils.timezone.now)),
                ("started_at", models.DateTimeField(null=True)),
                ("last_attempted_at", models.DateTimeField(null=True)),
                ("finished_at", models.DateTimeField(null=True)),
                ("failed_posts", models.IntegerField(db_index=True, null=True)),
                ("reported_at", models.DateTimeField(db_index=True, null=True)),
            ],
            options={
                "verbose_name": "task",
                "indexes": [models.Index(fields=["status", "finished_at"], name="order_events_finished")],
            },
        ),
    ]
