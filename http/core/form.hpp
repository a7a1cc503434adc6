// A request's body, described once as a table. Each row gives a field's name, the label that begins
// its error messages, its type with the limits (field_types.hpp), and where its value goes:
//
//   const Form<ShowMessage> message_form{code::invalid_message, {
//       {"subject", phrase("The subject"), as::Line{150}, &ShowMessage::subject},
//       {"text", phrase("The text"), as::Lines{2'000}, &ShowMessage::text}}};
//
//   routes.on("POST", path, takes(message_form), {post_message, form_body, signed_in});
//   const auto message = co_await message_form.read(body);
//
// takes() tells the parser which fields to keep, and the route refuses all others. A test compares
// the result with docs/openapi.yaml. The rows are read in their order, and so are the errors.
#pragma once

#include <concepts>
#include <cstddef>
#include <functional>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "http/core/validation.hpp"
#include "http/front/json_body.hpp"

namespace usher::http {

// A parsed body, and the shop's limits. The document and the limits must outlive it.
class Body : public JsonValue {
 public:
  Body();                                                         // {}
  Body(const FieldShape& shape, const ValidationLimits& limits);  // {}
  Body(const JsonDocument& document, const FieldShape& shape, const ValidationLimits& limits)
      : JsonValue(document.root()), document_(&document), shape_(&shape), limits_(&limits) {}

  [[nodiscard]] const JsonDocument& document() const { return *document_; }
  [[nodiscard]] const FieldShape& shape() const { return *shape_; }
  [[nodiscard]] const ValidationLimits& limits() const { return *limits_; }

 private:
  const JsonDocument* document_;
  const FieldShape* shape_;
  const ValidationLimits* limits_;
};

// Begins the sentence of an error. It may depend on the field's position in its list.
struct FieldLabel {
  FieldLabel() = default;
  FieldLabel(Phrase fixed);  // NOLINT(google-explicit-constructor)
  explicit FieldLabel(std::function<Phrase(std::size_t index)> of_item) : at(std::move(of_item)) {}

  std::function<Phrase(std::size_t index)> at;  // empty: each cause is a whole sentence
};

class AnyForm;

// A field while its form is read: its value, which may be absent, and where its errors go. It must
// not outlive the field that it was taken from.
class FormField : public JsonValue {
 public:
  [[nodiscard]] FormField operator[](std::string_view name) const;  // NOLINT(*-shadowing-*)
  [[nodiscard]] FormField member(std::string_view name, const FieldLabel& label) const;
  [[nodiscard]] FormField sibling(std::string_view name) const { return (*parent_)[name]; }
  [[nodiscard]] std::vector<FormField> items() const;  // NOLINT(*-shadowing-*)
  // The errors of its members name them without a path.
  [[nodiscard]] FormField as_root() const;

  // As JavaScript turns a string or a number into text; otherwise empty.
  [[nodiscard]] std::string text_or_number() const;
  [[nodiscard]] std::string_view name() const { return name_; }
  [[nodiscard]] std::size_t index() const { return index_; }  // in the nearest list
  [[nodiscard]] const Body& body() const { return *body_; }
  [[nodiscard]] const ValidationLimits& limits() const { return body_->limits(); }
  [[nodiscard]] bool has_form_failed() const { return !complaints_->empty(); }

  // The error is the field's label, or another subject, followed by the cause.
  void refuse(const Phrase& cause) const;
  void refuse(const Phrase& subject, const Phrase& cause) const;
  // Unless it is blank, false or empty.
  void refuse_if_set(const Phrase& cause) const;
  // The error is this sentence.
  void report(Phrase message) const { report(code_, std::move(message)); }
  void report(ErrorCode code, Phrase message) const;

 private:
  friend class AnyForm;

  FormField(const Body& body, Complaints& complaints);
  [[nodiscard]] FormField child(JsonValue value) const;
  [[nodiscard]] std::string path() const;

  const Body* body_;
  Complaints* complaints_;
  ErrorCode code_ = code::bad_request;
  const FormField* parent_ = nullptr;
  const AnyForm* form_ = nullptr;  // of an object: it has the labels of the members
  const FieldLabel* label_ = nullptr;
  std::string_view name_;
  bool is_item_ = false;
  std::size_t index_ = 0;
};

// A row without the type of the value that it fills.
struct AnyRow {
  std::string_view name;  // empty: it reads the whole object
  FieldLabel label;
  // A function, because it may refer to a form that is not constructed yet.
  std::function<FieldShape()> shape;
  std::function<void(const FormField&, void* value)> read;
};

// Which errors a form reports.
enum class Reports { all, first };

class AnyForm {
 public:
  // An object with the fields of all rows.
  [[nodiscard]] FieldShape shape() const;
  [[nodiscard]] const FieldLabel* label_of(std::string_view name) const;
  [[nodiscard]] std::string_view first_name() const { return rows_.front().name; }

 protected:
  AnyForm(std::optional<ErrorCode> code, Reports reports) : code_(code), reports_(reports) {}

  [[nodiscard]] Complaints read_body(const Body& body, void* value) const;
  void read_object(FormField object, void* value) const;

  std::vector<AnyRow> rows_;

 private:
  std::optional<ErrorCode> code_;  // nullopt: that of the form which contains it
  Reports reports_;
};

template <class T>
class Form;

// For a form whose value is that of its only field.
inline constexpr std::identity itself;

template <class Type>
concept FieldType = requires(const Type& type) {
  typename Type::Value;
  { type.shape() } -> std::same_as<FieldShape>;
};

template <class T>
struct FormRow : AnyRow {
  using Read = std::function<void(const FormField&, T&)>;

  // `target` is a member of T, or a function that gives one. An absent field leaves it as it is.
  // Or it is a function (T&, Value) or (const FormField&, T&, Value), which is called only if the
  // field is given.
  template <FieldType Type, class Target>
  FormRow(std::string_view field, FieldLabel subject, Type type, Target target)
      : AnyRow{field, std::move(subject), [type] { return type.shape(); },
               [type, target](const FormField& given, void* value) {
                 store(given, type, target, *static_cast<T*>(value));
               }} {}

  // A field with a reader of its own, which is also called if the field is absent.
  FormRow(std::string_view field, FieldLabel subject, std::function<FieldShape()> described,
          Read own)
      : AnyRow{field, std::move(subject), std::move(described),
               [own = std::move(own)](const FormField& given, void* value) {
                 own(given, *static_cast<T*>(value));
               }} {}
  FormRow(std::string_view field, FieldLabel subject, Read own)
      : FormRow(field, std::move(subject), nullptr, std::move(own)) {}
  FormRow(std::string_view field, Read own) : FormRow(field, {}, nullptr, std::move(own)) {}

  // A rule about several fields. It gets their object.
  template <std::invocable<const FormField&, T&> Rule>
  FormRow(Rule rule) : FormRow({}, std::move(rule)) {}  // NOLINT(google-explicit-constructor)

  // The rows of another form, which fill T, a base of it, or its member `target`.
  template <class Part, std::invocable<T&> Target = std::identity>
  FormRow(const Form<Part>& part, Target target = {})  // NOLINT(google-explicit-constructor)
      : FormRow(
            {}, {}, [&part] { return part.shape(); },
            [&part, target](const FormField& object, T& value) {
              part.read(object, std::invoke(target, value));
            }) {}

  // The rows of another form, with a function that reads it and uses its value.
  FormRow(const AnyForm& part, void (*use)(const FormField& object, T&))
      : FormRow({}, {}, [&part] { return part.shape(); }, use) {}

  // The same row, but ignored unless the value that has been read so far meets the condition.
  [[nodiscard]] FormRow when(bool (*condition)(const T&)) && {
    read = [condition, inner = std::move(read)](const FormField& given, void* value) {
      if (condition(*static_cast<T*>(value))) inner(given, value);
    };
    return std::move(*this);
  }

 private:
  template <class Type, class Target>
  static void store(const FormField& given, const Type& type, const Target& target, T& value) {
    if constexpr (std::invocable<Target, T&>) {
      type.read(given, std::invoke(target, value));
    } else {
      typename Type::Value read{};
      type.read(given, read);
      if (!given.is_given()) return;
      if constexpr (std::invocable<Target, T&, typename Type::Value>)
        target(value, std::move(read));
      else
        target(given, value, std::move(read));
    }
  }
};

template <class T>
class Form : public AnyForm {
 public:
  using Row = FormRow<T>;

  Form(std::optional<ErrorCode> code, std::initializer_list<Row> rows,
       Reports reports = Reports::all)
      : AnyForm(code, reports) {
    rows_.assign(rows.begin(), rows.end());
  }

  // `value` has what absent fields keep.
  [[nodiscard]] Validated<T> read(const Body& body, T value = {}) const {
    if (Complaints complaints = read_body(body, &value); !complaints.empty())
      return std::unexpected{std::move(complaints)};
    return value;
  }

  // As a part of another form.
  void read(const FormField& object, T& value) const { read_object(object, &value); }
};

// The body of a route, which has the fields of all these forms.
[[nodiscard]] FieldShape shape_of_forms(std::initializer_list<const AnyForm*> forms);
[[nodiscard]] FieldShape takes(const std::derived_from<AnyForm> auto&... forms) {
  return shape_of_forms({&forms...});
}
// The same, but the course's profile refuses other fields too. It is for requests that a mistyped
// field would widen, such as a refund, whose default is the whole order.
[[nodiscard]] FieldShape takes_only(const std::derived_from<AnyForm> auto&... forms) {
  FieldShape body = takes(forms...);
  body.is_strict = true;
  return body;
}

}  // namespace usher::http
