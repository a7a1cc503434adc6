// The blog's page: the list, and the events that change it. No build step: what you read is what runs.
// An event says what is so, and is applied to what is shown whatever came before it; so it does not
// matter whether a list was read before or after it happened.

const shown = new Map(); // posts by id: { article, comments by id }
const $ = (id) => document.getElementById(id);

const words = {
  pending: "This comment is awaiting moderation",
  rejected: "This comment has been rejected",
};

function showPost({ id, title }) {
  let post = shown.get(id);
  if (post) return post;
  const article = $("post").content.firstElementChild.cloneNode(true);
  article.querySelector("h2").textContent = title;
  article.querySelector("form").addEventListener("submit", (event) => {
    event.preventDefault();
    write(event.target, `/posts/${id}/comments`, "Your comment has been sent", (comments) =>
      comments.forEach((comment) => showComment(id, comment)));
  });
  post = { article, comments: new Map() };
  shown.set(id, post);
  $("none").hidden = true;
  $("posts").append(article);
  return post;
}

// A comment that has been moderated is never pending again: an older answer does not undo that.
function showComment(postId, { id, content, status }) {
  const post = shown.get(postId);
  if (!post) return; // on a page of the list that has not been asked for
  let item = post.comments.get(id);
  if (!item) {
    item = document.createElement("li");
    item.dir = "auto";
    post.comments.set(id, item);
    post.article.querySelector("ul").append(item);
  } else if (status === "pending") {
    return;
  }
  item.className = status;
  item.textContent = words[status] ?? content;
}

const changes = {
  PostCreated: (post) => {
    if ($("more").hidden) showPost(post); // else it stands at the end of a list not yet read
  },
  CommentCreated: (comment) => showComment(comment.postId, comment),
  CommentUpdated: (comment) => showComment(comment.postId, comment),
};

// ---- asking

async function ask(target, options) {
  const answer = await fetch(target, options).catch(() => {
    // Its answer may have been lost: then what was written comes with the events.
    throw new Error("The blog can't be reached. What you wrote is still here: if it does not appear below, try again");
  });
  const body = await answer.json().catch(() => ({})); // a proxy's error is no JSON
  if (!answer.ok) {
    const why = body.errors?.map((error) => error.message).join(". ");
    throw new Error(why || `The blog can't answer now (${answer.status}): try again`);
  }
  return { body, next: /<([^>]+)>/.exec(answer.headers.get("Link") ?? "")?.[1] };
}

// Says how it went, also to those who can't see what has changed. An action that has nothing to
// say takes back its own words alone: a list may come behind the answer to what was written.
let toldOf;
async function tell(action, done = "") {
  let failed;
  await action().catch((error) => (failed = error));
  if (!failed && !done && toldOf !== action) return;
  toldOf = action;
  $("notice").textContent = failed?.message ?? done;
  $("notice").className = failed ? "bad" : "";
}

function write(form, target, done, then) {
  const written = () => JSON.stringify(Object.fromEntries(new FormData(form)));
  const body = written();
  if (form.ariaBusy === "true") return; // a second click, or Enter, while the first is on its way
  form.ariaBusy = "true"; // its button is not disabled: it would lose the focus
  return tell(async () => {
    const headers = { "Content-Type": "application/json" };
    const answer = await ask(target, { method: "POST", headers, body });
    if (written() === body) form.reset(); // else the next one is being typed
    then(answer.body);
  }, done).finally(() => (form.ariaBusy = "false"));
}

let read = "/posts"; // where the list goes on
async function readPosts() {
  const { body, next } = await ask(read).catch((error) => {
    $("more").hidden = false; // to try again
    throw error;
  });
  for (const post of Object.values(body)) {
    showPost(post);
    post.comments.forEach((comment) => showComment(post.id, comment));
    shown.get(post.id).article.querySelector(".rest").hidden = post.comments.length < 1000;
  }
  read = next ?? "/posts";
  $("more").hidden = !next;
  $("none").hidden = shown.size > 0;
}

let listed; // what happens while a part of the list is on its way is shown behind it
const readMore = () => (listed = tell(readPosts));

$("more").addEventListener("click", async () => {
  const last = $("posts").lastElementChild;
  await readMore();
  const next = last ? last.nextElementSibling : $("posts").firstElementChild;
  next?.querySelector("h2").focus(); // the button may be gone, and the focus with it
});
$("write").addEventListener("submit", (event) => {
  event.preventDefault();
  // Shown even where the list has not been read to its end: who has written a post looks for it.
  write(event.target, "/posts", "Published", (post) => showPost(post).article.scrollIntoView({ block: "nearest" }));
});

// ---- the events of the blog itself: those from outside have another name. The list is read when
// the stream is open, so nothing falls between the two. A browser opens the stream again by itself,
// and what happened meanwhile comes first, by the last id that it was told.

function readFromTheBeginning() {
  read = "/posts";
  readMore();
}

function follow() {
  const events = new EventSource("/events");
  events.addEventListener("open", readFromTheBeginning, { once: true });
  // What was seen is not what there is: an older copy of the blog is served, or another node answers.
  events.addEventListener("reset", () => {
    shown.clear();
    $("posts").replaceChildren();
    readFromTheBeginning();
  });
  events.addEventListener("message", async ({ data }) => {
    await listed;
    const event = JSON.parse(data);
    if (Object.hasOwn(changes, event.type)) changes[event.type](event.data);
  });
  // Where the answer was an error, such as a proxy's, browsers give up for good.
  events.addEventListener("error", () => {
    if (events.readyState === EventSource.CLOSED) setTimeout(follow, 2_000 + 2_000 * Math.random());
  });
}
follow();
