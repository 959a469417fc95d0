# Whether time and memory grow faster than the input. The input grows tenfold, so each ratio should be at most 10.
#   lines      a new system with all three workers handles baskets with a different SKU in each line, one at a time, for
#              BENCH_SECONDS; the emails are written to a maildir, with text and HTML
#   customers  the notification worker starts and reads customers.file
# shellcheck shell=bash disable=SC2154 # Config/bench sets the variables.

# size_of_orders SIDE LINES
size_of_orders() {
  local folder=$work/up/sizes figure
  mkdir "$folder"
  awk 'BEGIN { print "sku,stock"; for (n = 0; n < 2000; n++) printf "S-%04d,1000000\n", n }' >"$work/skus.csv"
  begin sizes "$work/sizes.log" env -u RABBITMQ_URL -u CONFIG_DIRECTORY HTTP_PORT="$(free_port)" \
    CATALOG_FILE="$work/skus.csv" NOTIFICATION_TRANSPORT=file NOTIFICATION_DIRECTORY="$folder/mail" \
    "$programs/orderctl" up --directory "$folder" --json
  await 90 sizes test -s "$folder/up.json"
  run "$work/sized" python3 Tests/Benchmarks/baskets.py "$folder" "$2" "$seconds"
  end sizes
  rm -r "$folder"
  for figure in time {order-service,inventory,notification,analytics}.{cpu,peak}; do
    note "lines.$figure" "$1" "$figure" "$work/sized"
  done
}

# size_of_directory SIDE CUSTOMERS
size_of_directory() {
  local port
  port=$(free_port)
  awk -v count="$2" 'BEGIN {
    print "customer_id,name,email,phone,channel,language"
    for (n = 0; n < count; n++) printf "K-%06d,Customer %06d,k%06d@customers.example,+49 30 %06d,email,en\n", n, n, n, n
  }' >"$work/customers.csv"
  manage forget
  run "$work/started" env ADMIN_PORT="$port" CUSTOMERS_FILE="$work/customers.csv" \
    DATABASE_URL="sqlite:$work/customers-$2-$round.db" \
    python3 Tests/Benchmarks/started.py "$port" "$programs/notification-worker"
  note customers.time "$1" ms "$work/started"
  note customers.peak "$1" MB "$work/started"
}

round_sizes() {
  size_of_orders yardstick 200
  size_of_orders ours 2000
  size_of_directory yardstick 100000
  size_of_directory ours 1000000
}
