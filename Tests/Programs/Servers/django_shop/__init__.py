"""A Django project for the tests of Sources/Django. Its data is in the folder SHOP_FOLDER."""
