// A table of fields gives the parser, the limits, the errors at each field, and the unknown names.
#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "http/core/error_codes.hpp"
#include "http/core/field_types.hpp"
#include "tests/support/forms.hpp"

namespace usher::http::form_test {

struct Guest {
  std::string name;
  std::optional<std::uint64_t> age;
};

struct Dinner {
  std::string title = "Dinner";
  bool is_open = false;
  std::vector<Guest> guests;
};

const Form<Guest> guest_fields{std::nullopt,
                               {{"name", phrase("The name"), as::Line{5}, &Guest::name},
                                {"age", phrase("The age"), as::Whole{1, 99}, &Guest::age}}};

Form<Dinner> dinner_form(Reports reports = Reports::all) {
  return {code::invalid_show,
          {{"title", phrase("Title"), as::Line{10}, &Dinner::title},
           {"open", phrase("Open"), as::Flag{}, &Dinner::is_open},
           {"guests", phrase("Guests"), as::Records{guest_fields, 2}, &Dinner::guests},
           [](const FormField& form, Dinner& dinner) {
             if (dinner.is_open && !dinner.guests.empty())
               form["guests"].refuse(phrase("need a closed dinner"));
           }},
          reports};
}

std::string repeated(const std::string& text, int count) {
  std::string all = text;
  while (--count > 0) all += "," + text;
  return all;
}

TEST_CASE("fields go to their members in any order, and absent ones keep their values") {
  const auto dinner =
      test::read_form(dinner_form(), R"({"guests":[{"age":"7","name":" Ann "},{"name":"Bo"}]})");
  REQUIRE(dinner);
  CHECK(dinner->title == "Dinner");
  REQUIRE(dinner->guests.size() == 2);
  CHECK(dinner->guests[0].name == "Ann");
  CHECK(dinner->guests[0].age == 7U);
  CHECK_FALSE(dinner->guests[1].age);
}

TEST_CASE("errors come in the order of the table, each with its field's path") {
  const std::string json = R"({"guests":[{"name":"Ann"},{"age":0}],"open":true,"title":[]})";
  const Complaints all{
      {code::invalid_show, "Title must be text", "title"},
      {code::invalid_show, "The name is required", "guests[1].name"},
      {code::invalid_show, "The age must be a whole number from 1 to 99", "guests[1].age"},
      {code::invalid_show, "Guests need a closed dinner", "guests"}};
  CHECK(test::read_form(dinner_form(), json).error() == all);
  CHECK(test::read_form(dinner_form(Reports::first), json).error() == Complaints{all.front()});
}

TEST_CASE("a list that is too long is refused, and only one item more than its limit is kept") {
  const auto form = dinner_form();
  const test::SentBody sent{R"({"guests":[)" + repeated(R"({"name":"Ann"})", 1'000) + "]}",
                            takes(form)};
  CHECK(sent.body()["guests"].size() == 3);
  CHECK(form.read(sent.body()).error() ==
        Complaints{{code::invalid_show, "Guests must be a list of at most 2 objects", "guests"}});
}

TEST_CASE("unknown names are noted with their paths, and their values are dropped") {
  const test::SentBody sent{R"({"b":{"title":1},"guests":[{},{"nam":[1]}],"a":2})",
                            takes(dinner_form())};
  std::vector<std::string> paths;
  for (const auto& each : sent.document()->unknown) paths.push_back(each.prefix + each.name);
  CHECK(paths == std::vector<std::string>{"b", "guests[1].nam", "a"});
  CHECK(sent.body().names() == std::vector<std::string_view>{"guests"});
}

TEST_CASE("a value of the wrong kind keeps only its kind, and whether it is empty") {
  const std::string many = repeated("[[0,1],{}]", 1'000);
  const test::SentBody sent{
      R"({"title":[)" + many + R"(],"open":{"a":[1],"b":2},"guests":[[)" + many + "]]}",
      takes(dinner_form())};
  const Body body = sent.body();
  CHECK(body["title"].size() == 1);
  CHECK(body["title"].items().front().size() == 1);
  CHECK(body["open"].size() == 1);
  CHECK(body["open"]["a"].size() == 1);
  CHECK(body["guests"].items().front().size() == 1);
}

TEST_CASE("lists inside lists cannot multiply what is kept") {
  FieldShape shape;
  shape.fields = {{.name = "a", .type = FieldShape::Type::list, .max = 100}};
  shape.fields[0].fields = {{.name = "b", .type = FieldShape::Type::list, .max = 100}};
  const std::string item = R"({"b":[)" + repeated("0", 100) + "]}";
  CHECK(parse_json(R"({"a":[)" + repeated(item, 50) + "]}", shape));
  CHECK(parse_json(R"({"a":[)" + repeated(item, 100) + "]}", shape).error().complaint ==
        Complaint{code::malformed_json, "The JSON has too many values"});
}

}  // namespace usher::http::form_test
