"""The pictures of shows and productions."""
from call import Call
from cases.productions import production
from png import png

UPLOAD_BYTES_MAX = 20 * 1024 * 1024


def upload(shop, path):
    return shop.node.call("PUT", f"{path}/picture", png(), shop.seller.session, 200).json["picture"]


def write(shop, kind, made, **fields):
    path, session = f"/api/{kind}/{made}", shop.seller.session
    call = Call(shop, session, args=(made,), read=shop.reader(path, session), cpu_s=1,
                resource=f"{path}/picture", undo=lambda: upload(shop, path), **fields)
    return call, upload(shop, path)


def get(shop, kind, made):
    upload(shop, f"/api/{kind}/{made}")
    return Call(shop, shop.seller.session, args=(made,),
                wanted=lambda text: text.startswith("\xff\xd8"))


def replace(shop, kind, made):
    body = png(grey=200).ljust(shop.most(UPLOAD_BYTES_MAX), b"\0")
    call, first = write(shop, kind, made, body=body)
    call.wanted = {"picture": lambda picture: picture not in (None, first)}
    return call


def remove(shop, kind, made):
    return write(shop, kind, made, wanted={"picture": None})[0]


def get_show_picture(shop):
    return get(shop, "shows", shop.draft())


def set_show_picture(shop):
    return replace(shop, "shows", shop.draft())


def remove_show_picture(shop):
    return remove(shop, "shows", shop.draft())


def get_production_picture(shop):
    return get(shop, "productions", production(shop, dates=2))


def set_production_picture(shop):
    return replace(shop, "productions", production(shop, dates=2))


def remove_production_picture(shop):
    return remove(shop, "productions", production(shop, dates=2))
