#include "cluster/store/postgres/values.h"

#include <algorithm>
#include <bit>
#include <limits>

#include <fmt/format.h>

namespace zkp::cluster::store::postgres {
namespace {

// A timestamptz is the number of microseconds since 2000-01-01T00:00:00Z.
constexpr std::int64_t kEpochMs = 946'684'800'000;
constexpr std::int64_t kMicroseconds = 1000;
// Times are clamped to these Unix milliseconds: they fit into 64 bits as microseconds, and are
// within PostgreSQL's range (4713 BC to 294276 AD).
constexpr std::int64_t kMaxMs = 9'000'000'000'000'000;
constexpr std::int64_t kMinMs = -200'000'000'000'000;

// Encodes a number as big-endian, as PostgreSQL's binary format does.
std::string encode(std::uint64_t number) {
  std::string bytes(8, '\0');
  for (auto byte = bytes.rbegin(); byte != bytes.rend(); ++byte, number >>= 8U) {
    *byte = static_cast<char>(number & 0xffU);
  }
  return bytes;
}

std::uint64_t decode(base::ByteView bytes) {
  std::uint64_t number = 0;
  for (const std::uint8_t byte : bytes) number = number << 8U | byte;
  return number;
}

std::int64_t as_bigint(std::uint64_t number) {
  constexpr auto kMax = static_cast<std::uint64_t>(std::numeric_limits<std::int64_t>::max());
  return static_cast<std::int64_t>(std::min(number, kMax));
}

template <class Items, class Format>
std::string array_of(const Items& items, Format format) {
  std::string text = "{";
  for (const auto& item : items) {
    if (text.size() > 1) text += ',';
    text += format(item);
  }
  return text + '}';
}

}  // namespace

Params& Params::add(std::string bytes, bool binary) {
  size_bytes_ += bytes.size();
  values_.push_back({.bytes = std::move(bytes), .is_null = false, .binary = binary});
  return *this;
}

// In the binary format, the server rejects a text with a NUL. In the text format, NUL would end it.
Params& Params::text(std::string_view text) { return add(std::string(text), true); }

Params& Params::text_or_null(std::string_view text) {
  return text.empty() ? null() : this->text(text);
}

Params& Params::bytes(base::ByteView bytes) { return add(base::to_string(bytes), true); }

Params& Params::id(const task::TaskId& id) { return add(id.to_string(), false); }

Params& Params::number(std::int64_t number) {
  return add(encode(static_cast<std::uint64_t>(number)), true);
}

Params& Params::count(std::uint64_t number) { return this->number(as_bigint(number)); }

Params& Params::time(base::Time time) {
  const std::int64_t unix_ms = std::clamp(base::to_unix_ms(time), kMinMs, kMaxMs);
  return number((unix_ms - kEpochMs) * kMicroseconds);
}

Params& Params::flag(bool flag) { return add(std::string(1, flag ? '\1' : '\0'), true); }

Params& Params::texts(const std::vector<std::string>& texts) {
  std::vector<Params> rows;
  rows.reserve(texts.size());
  for (const std::string& one : texts) rows.emplace_back().text(one);
  return columns(rows, {Type::text});
}

Params& Params::null() {
  values_.push_back({.bytes = {}, .is_null = true, .binary = true});
  return *this;
}

Params& Params::ids(const std::vector<task::TaskId>& ids) {
  return add(array_of(ids, [](const task::TaskId& id) { return id.to_string(); }), false);
}

Params& Params::counts(const std::vector<std::uint64_t>& numbers) {
  return add(array_of(numbers, [](auto number) { return std::to_string(as_bigint(number)); }),
             false);
}

Params& Params::reals(const std::vector<double>& numbers) {
  return add(array_of(numbers, [](double number) { return fmt::format("{}", number); }), false);
}

// In the binary format, an array has its number of dimensions, a flag for NULLs, its type, its
// length and its first index. Then each value follows after its length, which is -1 for NULL.
Params& Params::columns(const std::vector<Params>& rows, const std::vector<Type>& types) {
  const auto word = [](std::uint64_t number) { return encode(number).substr(4); };
  for (std::size_t column = 0; column < types.size(); ++column) {
    const auto oid = static_cast<std::uint64_t>(types[column]);
    std::string array = word(1) + word(1) + word(oid) + word(rows.size()) + word(1);
    for (const Params& row : rows) {
      const Value& value = row.values_.at(column);
      ZKP_ASSERT(value.binary);
      array += word(value.is_null ? UINT32_MAX : value.bytes.size());
      array += value.bytes;
    }
    add(std::move(array), true);
  }
  return *this;
}

base::ByteView Rows::view(int row, int column) const {
  return {reinterpret_cast<const std::uint8_t*>(PQgetvalue(result_.get(), row, column)),
          static_cast<std::size_t>(PQgetlength(result_.get(), row, column))};
}

bool Rows::is_null(int row, int column) const {
  return PQgetisnull(result_.get(), row, column) != 0;
}

std::string Rows::text(int row, int column) const { return base::to_string(view(row, column)); }

base::Bytes Rows::bytes(int row, int column) const {
  const base::ByteView bytes = view(row, column);
  return {bytes.begin(), bytes.end()};
}

std::int64_t Rows::number(int row, int column) const {
  const base::ByteView bytes = view(row, column);
  if (bytes.size() == 4) return static_cast<std::int32_t>(decode(bytes));
  return static_cast<std::int64_t>(decode(bytes));
}

std::uint64_t Rows::unsigned_number(int row, int column) const {
  return static_cast<std::uint64_t>(number(row, column));
}

double Rows::real(int row, int column) const {
  return std::bit_cast<double>(decode(view(row, column)));
}

bool Rows::flag(int row, int column) const { return decode(view(row, column)) != 0; }

base::Time Rows::time(int row, int column) const {
  return base::from_unix_ms(number(row, column) / kMicroseconds + kEpochMs);
}

}  // namespace zkp::cluster::store::postgres
