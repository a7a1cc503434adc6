"""/api/admin/cluster. The requests leave the members as they are; tests/cluster changes them."""
from call import Call
from route_case import OPERATOR, WIDE

LAST_NODE = 9


def change(shop, status, **fields):
    shop = shop.clustered
    return Call(shop, OPERATOR, status, read=shop.reader("/api/admin/cluster", OPERATOR),
                wanted={"nodes": [{"state": "member"}] * 3}, **fields)


def get_cluster(shop):
    return Call(shop.clustered, OPERATOR, wanted={"nodes": [...] * 3})


get_nodes = get_cluster


def explain_request(shop):
    return Call(shop.clustered, OPERATOR, args=("x" * 4000,), wanted={"lines": []})


def count_records(shop):
    return Call(shop.clustered, OPERATOR, wanted={"records": bool})


def hash_records(shop):
    records = shop.clustered.get("/api/admin/cluster/records", OPERATOR)["records"][0]
    return Call(shop.clustered, OPERATOR, args=(0, 0, records), wanted={"until": records})


def add_node(shop):
    """The address is only compared with those of the nodes that have asked to join."""
    return change(shop, 409, body={"address": WIDE * 300})


def remove_node(shop):
    return change(shop, 409, args=(LAST_NODE,))


drain_node = undrain_node = replace_node = remove_node


def set_replicas(shop):
    return change(shop, 200, body={"replicas": 3})


def balance_leads(shop):
    return change(shop, 200)


unbalance_leads = balance_leads


def move_shard(shop):
    return change(shop, 409, args=(3,), body={"node": LAST_NODE})


def unmove_shard(shop):
    return change(shop, 200, args=(3,))


def force_node(shop):
    return change(shop, 409, body={"acceptLoss": False})
