%% A RabbitMQ plugin that keeps quorum queues from losing messages at a restart. RabbitMQ 4.1.1 has the same correction, so
%% delete this plugin when no earlier version is supported.
%%
%% When a channel closes, rabbit_fifo:handle_down/3 requeues the messages of its consumers in the order of a map. Each message
%% that the management UI gets counts as a consumer. Above 32 keys, that order changes at a restart, so when the queue
%% replays its log, the later acks remove other messages than before.
%%
%% At each start, the plugin compiles rabbit_fifo again from its debug information, with the keys sorted. It changes no file.
-module(order_events_queue_fix).
-export([correct/0]).

%% Before the queues replay their logs. If the plugin is enabled on a running broker, the step runs at once.
-rabbit_boot_step({?MODULE, [{mfa, {?MODULE, correct, []}}, {enables, pre_boot}]}).

%% Never fails, because the broker must start. Only a corrected broker has the server property, which `orderctl doctor` reads.
correct() ->
    try
        load_with_sorted_keys(rabbit_fifo),
        Properties = application:get_env(rabbit, server_properties, []),
        application:set_env(rabbit, server_properties, lists:keystore(?MODULE, 1, Properties, {?MODULE, "active"}))
    catch
        _:Reason -> logger:warning("~s has changed nothing: ~0P", [?MODULE, Reason, 10])
    end.

load_with_sorted_keys(Module) ->
    {Module, Beam, Path} = code:get_object_code(Module),
    {ok, {Module, [{abstract_code, {_, Forms}}]}} = beam_lib:chunks(Beam, [abstract_code]),
    [Original] = [Form || {function, _, handle_down, 3, _} = Form <- Forms],
    Corrected = sort_keys(Original),
    Corrected =/= Original orelse error(handle_down_does_not_call_maps_keys),
    {ok, Module, Code} = compile:forms([if Form =:= Original -> Corrected; true -> Form end || Form <- Forms]),
    {module, Module} = code:load_binary(Module, Path, Code).

%% Replaces each maps:keys(Map) in a syntax tree with lists:sort(maps:keys(Map)).
sort_keys({call, At, {remote, _, {atom, _, maps}, {atom, _, keys}}, _} = Call) ->
    {call, At, {remote, At, {atom, At, lists}, {atom, At, sort}}, [Call]};
sort_keys(Node) when is_tuple(Node) -> list_to_tuple(sort_keys(tuple_to_list(Node)));
sort_keys(Nodes) when is_list(Nodes) -> lists:map(fun sort_keys/1, Nodes);
sort_keys(Leaf) -> Leaf.
