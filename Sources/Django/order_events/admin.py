"""The page of Django's admin that lists, cancels, deletes and posts tasks."""

import json
import time

from django.contrib import admin, messages
from django.db import transaction
from django.db.models import QuerySet
from django.db.models.functions import Left
from django.http import HttpRequest
from django.utils.html import format_html_join

from .models import Row, Rows, database, rows
from .posting import post

SHOWN_CHARACTERS = 100


@admin.register(Row)
class RowAdmin(admin.ModelAdmin):  # type: ignore[type-arg]
    list_display = ("path", "short_arguments", "queue", "status", "job_id", "enqueued_at", "run_after")
    list_filter = ("status", "queue", "path")
    search_fields = ("arguments", "path", "=id", "=job_id")
    exclude = ("errors", "replay", "runs_before_replay")
    readonly_fields = ("tracebacks",)
    ordering = ("-enqueued_at",)
    actions = ("cancel", "post_again")

    def get_queryset(self, request: HttpRequest) -> QuerySet[Row]:
        if request.resolver_match and request.resolver_match.url_name == "order_events_row_changelist":
            beginning = Left("arguments", SHOWN_CHARACTERS + 1)
            return rows().defer("arguments", "return_value", "errors").annotate(beginning=beginning)
        return rows()

    def get_search_results(
        self, request: HttpRequest, queryset: QuerySet[Row], term: str
    ) -> tuple[QuerySet[Row], bool]:
        found, has_duplicates = super().get_search_results(request, queryset, term)
        # The errors are JSON, in which only some databases escape the characters beyond ASCII.
        for text in {json.dumps(term.strip(' "'), ensure_ascii=each)[1:-1] for each in (True, False)} - {""}:
            found |= queryset.filter(errors__icontains=text)
        return found, has_duplicates

    def has_add_permission(self, request: HttpRequest) -> bool:
        return False

    def has_change_permission(self, request: HttpRequest, obj: Row | None = None) -> bool:
        return False

    def has_act_permission(self, request: HttpRequest) -> bool:
        return super().has_change_permission(request)

    @admin.display(description="arguments")
    def short_arguments(self, row: Row) -> str:
        text: str = vars(row)["beginning"]
        return text if len(text) <= SHOWN_CHARACTERS else text[:SHOWN_CHARACTERS] + "…"

    @admin.display(description="errors")
    def tracebacks(self, row: Row) -> str:
        return format_html_join(
            "", '<pre style="white-space: pre-wrap">{}</pre>', ([each["traceback"]] for each in row.errors)
        )

    @admin.action(description="Cancel unfinished tasks", permissions=["act"])
    def cancel(self, request: HttpRequest, queryset: Rows) -> None:
        total, count = queryset.count(), queryset.cancel(running=True)
        text = f"Canceled {count} of {total} tasks." + (" The others are finished." if count < total else "")
        text += " An attempt that is running can still succeed." if count else ""
        self.message_user(request, text, messages.WARNING if count < total else messages.SUCCESS)

    @admin.action(description="Post unfinished tasks again", permissions=["act"])
    def post_again(self, request: HttpRequest, queryset: Rows) -> None:
        unfinished = list(queryset.unfinished().enqueued().order_by("enqueued_at").values_list("backend", "id"))
        queryset.post_again()

        def post_and_report() -> None:
            deadline = time.monotonic() + 5
            aliases = {alias for alias, _ in unfinished}
            outcomes = [post(alias, [key for each, key in unfinished if each == alias], deadline) for alias in aliases]
            new, existing = sum(each.new_jobs for each in outcomes), sum(each.existing_jobs for each in outcomes)
            text = f"{new} of {len(unfinished)} unfinished tasks got a new job."
            if existing:
                text += f" {existing} already had one. If it is a dead letter, replay it on the dashboard."
                text += " If its queue was purged, run the replay that `orderctl doctor` prints."
            if left := len(unfinished) - new - existing:
                text += f" The job tasks.resend will post the other {left}. "
                text += " ".join(each.first_error for each in outcomes)
            self.message_user(request, text, messages.WARNING if existing or left else messages.SUCCESS)

        transaction.on_commit(post_and_report, using=database())
