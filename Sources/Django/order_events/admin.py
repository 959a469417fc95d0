"""The page of Django's admin that lists, deletes and posts tasks."""

from django.contrib import admin, messages
from django.db import transaction
from django.db.models import QuerySet
from django.http import HttpRequest

from .compat import TaskResultStatus
from .models import Row, database, rows
from .posting import post_pending


@admin.register(Row)
class RowAdmin(admin.ModelAdmin):  # type: ignore[type-arg]
    list_display = ("path", "arguments", "queue", "status", "posted", "enqueued_at", "run_after")
    list_filter = ("status", "queue")
    search_fields = ("arguments", "path", "=id")
    ordering = ("-enqueued_at",)
    actions = ("post_again",)

    def get_queryset(self, request: HttpRequest) -> QuerySet[Row]:
        return rows()

    def has_add_permission(self, request: HttpRequest) -> bool:
        return False

    def has_change_permission(self, request: HttpRequest, obj: Row | None = None) -> bool:
        return False

    def has_post_permission(self, request: HttpRequest) -> bool:
        return super().has_change_permission(request)

    @admin.display(boolean=True)
    def posted(self, row: Row) -> bool:
        return row.failed_posts is None

    @admin.action(description="Post unfinished tasks again", permissions=["post"])
    def post_again(self, request: HttpRequest, queryset: QuerySet[Row]) -> None:
        unfinished = queryset.filter(status__in=[TaskResultStatus.READY, TaskResultStatus.RUNNING]).exclude(queue="")
        total = unfinished.update(failed_posts=0)

        def post() -> None:
            count, failures = post_pending(unfinished, seconds=5)
            text = f"Posted {count} of {total} unfinished tasks."
            text += " A task whose job exists gets no new one, so replay dead letters on the dashboard."
            if count < total:
                text += " The job tasks.resend will post the others." + (f" {failures[0][1]}" if failures else "")
            self.message_user(request, text, messages.WARNING if count < total else messages.SUCCESS)

        transaction.on_commit(post, using=database())
