"""Compares what a release has recorded with what the current programs return."""


def differences(old, new, path=""):
    """What is missing or different in `new`. Objects may have more members; lists must have the same length."""
    if isinstance(old, dict) and isinstance(new, dict):
        return [
            difference
            for name, value in old.items()
            for difference in (
                differences(value, new[name], f"{path}/{name}") if name in new else [f"{path}/{name} is missing"]
            )
        ]
    if isinstance(old, list) and isinstance(new, list) and len(old) == len(new):
        return [found for index, value in enumerate(old) for found in differences(value, new[index], f"{path}/{index}")]
    return [] if old == new else [f"{path} was {old!r}, is {new!r}"]


def assert_kept(old, new):
    found = differences(old, new)
    assert not found, "\n".join(found)
