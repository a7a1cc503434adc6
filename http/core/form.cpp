#include "http/core/form.hpp"

#include <algorithm>
#include <format>

namespace usher::http {
namespace form_parts {
namespace {

const JsonDocument no_document;
const FieldShape no_shape;
const ValidationLimits default_limits;

// Two forms may read the same field.
void add_field(FieldShape& object, FieldShape field) {
  if (!object.find(field.name)) object.fields.push_back(std::move(field));
}

void add_fields(FieldShape& object, FieldShape part) {
  for (FieldShape& field : part.fields) add_field(object, std::move(field));
}

}  // namespace
}  // namespace form_parts

Body::Body() : Body(form_parts::no_shape, form_parts::default_limits) {}

Body::Body(const FieldShape& shape, const ValidationLimits& limits)
    : Body(form_parts::no_document, shape, limits) {}

FieldLabel::FieldLabel(Phrase fixed)
    : at([fixed = std::move(fixed)](std::size_t) { return fixed; }) {}

FormField::FormField(const Body& body, Complaints& complaints)
    : JsonValue(body), body_(&body), complaints_(&complaints) {}

FormField FormField::child(JsonValue value) const {
  FormField field = as_root();
  static_cast<JsonValue&>(field) = value;
  field.parent_ = this;
  field.form_ = nullptr;
  return field;
}

FormField FormField::operator[](std::string_view name) const {
  FormField field = child(JsonValue::operator[](name));
  field.name_ = name;
  return field;
}

FormField FormField::member(std::string_view name, const FieldLabel& label) const {
  FormField field = (*this)[name];
  field.label_ = &label;
  return field;
}

std::vector<FormField> FormField::items() const {
  std::vector<FormField> all;
  for (const JsonValue& value : JsonValue::items()) {
    FormField item = child(value);
    item.is_item_ = true;
    item.index_ = all.size();
    all.push_back(item);
  }
  return all;
}

FormField FormField::as_root() const {
  FormField field = *this;
  field.parent_ = nullptr;
  field.label_ = nullptr;
  field.name_ = {};
  field.is_item_ = false;
  return field;
}

std::string FormField::text_or_number() const { return is_boolean() ? "" : as_text().value_or(""); }

std::string FormField::path() const {
  std::string text;
  for (const FormField* each = this; each->parent_; each = each->parent_) {
    if (each->is_item_)
      text.insert(0, std::format("[{}]", each->index_));
    else
      text.insert(0, std::format("{}{}", each->parent_->parent_ ? "." : "", each->name_));
  }
  return text;
}

void FormField::refuse(const Phrase& cause) const {
  const FieldLabel* label = label_;
  if (!label && parent_ && parent_->form_) label = parent_->form_->label_of(name_);
  if (label && label->at) return refuse(label->at(index_), cause);
  report(cause);
}

void FormField::refuse(const Phrase& subject, const Phrase& cause) const {
  report(phrase("{0} {1}", subject, cause));
}

void FormField::refuse_if_set(const Phrase& cause) const {
  if (is_boolean() ? text() == "true" : !text().empty() || size() > 0)
    refuse(phrase("The field {0}", name_), cause);
}

void FormField::report(ErrorCode code, Phrase message) const {
  complaints_->push_back(complaint_of(code, std::move(message), path()));
}

FieldShape AnyForm::shape() const {
  FieldShape object{.type = FieldShape::Type::object};
  for (const AnyRow& row : rows_) {
    FieldShape field = row.shape ? row.shape() : FieldShape{};
    field.name = row.name;
    if (row.name.empty())
      form_parts::add_fields(object, std::move(field));
    else
      form_parts::add_field(object, std::move(field));
  }
  return object;
}

const FieldLabel* AnyForm::label_of(std::string_view name) const {
  const auto row = std::ranges::find(rows_, name, &AnyRow::name);
  return row == rows_.end() ? nullptr : &row->label;
}

Complaints AnyForm::read_body(const Body& body, void* value) const {
  Complaints complaints;
  read_object(FormField{body, complaints}, value);
  if (reports_ == Reports::first && !complaints.empty())
    complaints.erase(complaints.begin() + 1, complaints.end());
  return complaints;
}

void AnyForm::read_object(FormField object, void* value) const {
  object.form_ = this;
  object.code_ = code_.value_or(object.code_);
  for (const AnyRow& row : rows_) row.read(row.name.empty() ? object : object[row.name], value);
}

FieldShape shape_of_forms(std::initializer_list<const AnyForm*> forms) {
  FieldShape body{.type = FieldShape::Type::object};
  for (const AnyForm* form : forms) form_parts::add_fields(body, form->shape());
  return body;
}

}  // namespace usher::http
