#include "http/shows/description_html.hpp"

#include <cmark.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <memory>
#include <vector>

#include "http/front/ascii.hpp"

namespace usher::http {
namespace markdown_tree {
namespace {

using Tree = std::unique_ptr<cmark_node, decltype(&cmark_node_free)>;

// The length of the web address that the text begins with, without the sentence's punctuation.
std::size_t address_length(std::string_view text) {
  if (!text.starts_with("https://") && !text.starts_with("http://") && !text.starts_with("www."))
    return 0;
  const std::string_view word = text.substr(0, text.find_first_of(" \t\r\n<>[]"));
  const bool has_brackets = word.contains('(');
  const std::size_t length = word.find_last_not_of(has_brackets ? ".,;:!?*" : ".,;:!?*)") + 1;
  return length > std::string_view{"www."}.size() ? length : 0;
}

// Most sellers do not know Markdown. It would renumber lines such as "22. Januar", take the star of
// "Musiker*innen" for emphasis, and leave a pasted address without its link.
std::string as_meant(std::string_view text) {
  std::string source;
  bool is_line_start = true;  // only blanks, quotation signs and digits so far
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i], last = i > 0 ? text[i - 1] : '\n',
               next = i + 1 < text.size() ? text[i + 1] : '\n';
    const bool ends_number = is_line_start && is_digit(last) && (c == '.' || c == ')');
    is_line_start = c == '\n' || (is_line_start && (c == ' ' || c == '>' || is_digit(c)));
    if (const auto length = last == ' ' || last == '\n' ? address_length(text.substr(i)) : 0) {
      const std::string address{text.substr(i, length)};
      source += address.starts_with("www.") ? '[' + address + "](<https://" + address + ">)"
                                            : '<' + address + '>';
      i += length - 1;
      continue;
    }
    if (ends_number || (c == '*' && is_alpha(last) && is_alpha(next))) source += '\\';
    source += c;
  }
  return source;
}

std::vector<cmark_node*> nodes_of(const Tree& tree) {
  const std::unique_ptr<cmark_iter, decltype(&cmark_iter_free)> walk{cmark_iter_new(tree.get()),
                                                                     cmark_iter_free};
  std::vector<cmark_node*> nodes;
  while (cmark_iter_next(walk.get()) != CMARK_EVENT_DONE)
    if (cmark_iter_get_event_type(walk.get()) == CMARK_EVENT_ENTER)
      nodes.push_back(cmark_iter_get_node(walk.get()));
  return nodes;
}

cmark_node* text_node(std::string_view text) {
  cmark_node* node = cmark_node_new(CMARK_NODE_TEXT);
  cmark_node_set_literal(node, std::string{text}.c_str());
  return node;
}

cmark_node* plain_paragraph(std::string_view text) {
  cmark_node* paragraph = cmark_node_new(CMARK_NODE_PARAGRAPH);
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n'));
    cmark_node_append_child(paragraph, text_node(line));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    if (!text.empty()) cmark_node_append_child(paragraph, cmark_node_new(CMARK_NODE_LINEBREAK));
  }
  return paragraph;
}

void replace(cmark_node* old, cmark_node* node) {
  while (cmark_node* child = cmark_node_first_child(old))
    if (cmark_node_append_child(node, child) == 0) break;
  cmark_node_replace(old, node);
  cmark_node_free(old);
}

bool has_safe_scheme(std::string_view url) {
  constexpr std::array<std::string_view, 4> schemes{"https://", "http://", "mailto:", "tel:"};
  return std::ranges::any_of(schemes, [url](std::string_view scheme) {
    return equal_without_case(url.substr(0, scheme.size()), scheme);
  });
}

// Of an unsafe link or image, only the text stays. Returns the length of its address.
std::size_t keep_safe_link(cmark_node* node) {
  const std::string url = cmark_node_get_url(node);
  const bool is_kept =
      has_safe_scheme(url) && cmark_node_get_type(cmark_node_parent(node)) != CMARK_NODE_LINK;
  cmark_node* kept = cmark_node_new(is_kept ? CMARK_NODE_LINK : CMARK_NODE_CUSTOM_INLINE);
  cmark_node_set_url(kept, url.c_str());
  if (cmark_node_first_child(node) == nullptr) cmark_node_append_child(kept, text_node(url));
  replace(node, kept);
  return url.size();
}

// False if its links alone are too long.
bool make_safe(const Tree& tree) {
  std::size_t link_bytes = 0;
  int top_level = 0;
  for (cmark_node* node : nodes_of(tree)) {
    const cmark_node_type type = cmark_node_get_type(node);
    if (type == CMARK_NODE_HTML_INLINE) replace(node, text_node(cmark_node_get_literal(node)));
    if (type == CMARK_NODE_HTML_BLOCK) replace(node, plain_paragraph(cmark_node_get_literal(node)));
    if (type == CMARK_NODE_LINK || type == CMARK_NODE_IMAGE) link_bytes += keep_safe_link(node);
    if (link_bytes > description_html_bytes_max) return false;
    if (type != CMARK_NODE_HEADING) continue;
    const int level = cmark_node_get_heading_level(node);
    if (top_level == 0 || level < top_level) top_level = level;
    cmark_node_set_heading_level(node, level == top_level ? 2 : 3);
  }
  return true;
}

std::string html_of(const Tree& tree) {
  const std::unique_ptr<char, void (*)(void*)> rendered{
      cmark_render_html(tree.get(), CMARK_OPT_HARDBREAKS), std::free};
  std::string html = rendered.get();
  constexpr std::string_view link = "<a ";  // a "<" in the text has been escaped
  for (auto at = html.find(link); at != std::string::npos; at = html.find(link, at + 1))
    html.insert(at + link.size(), R"(rel="nofollow ugc noreferrer" )");
  return html;
}

Tree tree_of(std::string_view markdown) {
  const std::string source = as_meant(markdown);
  return {cmark_parse_document(source.data(), source.size(), CMARK_OPT_VALIDATE_UTF8),
          cmark_node_free};
}

// A link's address follows its text, unless it ends with that text.
void append_plain(std::string& text, cmark_node* node, bool is_entered) {
  const cmark_node_type type = cmark_node_get_type(node);
  if (const char* literal = cmark_node_get_literal(node)) text += literal;
  if (type == CMARK_NODE_SOFTBREAK || type == CMARK_NODE_LINEBREAK) text += '\n';
  if (type == CMARK_NODE_ITEM && is_entered) text += "- ";
  if (is_entered) return;
  if (type == CMARK_NODE_LINK) {
    const std::string_view url = cmark_node_get_url(node);
    const char* label = cmark_node_get_literal(cmark_node_first_child(node));
    if (label == nullptr || !url.ends_with(label)) text.append(" (").append(url).append(")");
  }
  const bool is_in_item = cmark_node_get_type(cmark_node_parent(node)) == CMARK_NODE_ITEM;
  if (type == CMARK_NODE_PARAGRAPH || type == CMARK_NODE_HEADING)
    text += is_in_item ? "\n" : "\n\n";
  if (type == CMARK_NODE_LIST && !is_in_item) text += '\n';
}

}  // namespace
}  // namespace markdown_tree

std::string description_text(std::string_view markdown) {
  using namespace markdown_tree;
  const Tree tree = tree_of(markdown);
  if (!make_safe(tree)) return std::string{markdown};
  const std::unique_ptr<cmark_iter, decltype(&cmark_iter_free)> walk{cmark_iter_new(tree.get()),
                                                                     cmark_iter_free};
  std::string text;
  while (cmark_iter_next(walk.get()) != CMARK_EVENT_DONE)
    append_plain(text, cmark_iter_get_node(walk.get()),
                 cmark_iter_get_event_type(walk.get()) == CMARK_EVENT_ENTER);
  text.resize(text.find_last_not_of('\n') + 1);
  return text;
}

std::string description_html(std::string_view markdown) {
  using namespace markdown_tree;
  if (markdown.empty()) return {};
  const Tree tree = tree_of(markdown);
  if (make_safe(tree))
    if (std::string html = html_of(tree); html.size() <= description_html_bytes_max) return html;
  return html_of(Tree{plain_paragraph(markdown), cmark_node_free});
}

}  // namespace usher::http
