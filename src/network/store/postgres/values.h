#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <libpq-fe.h>

#include "base/bytes.h"
#include "base/time.h"
#include "network/task/ids.h"

// Parameters and results of statements.
namespace zkp::network::store::postgres {

// The values for $1, $2, ... of a statement, in this order. Owns copies of the values, because they
// are sent by another thread.
class Params {
 public:
  Params& text(std::string_view text);
  Params& text_or_null(std::string_view text);  // NULL if it is empty
  Params& bytes(base::ByteView bytes);
  Params& id(const task::TaskId& id);
  Params& number(std::int64_t number);
  Params& count(std::uint64_t number);  // numbers above 2^63 - 1 become 2^63 - 1
  Params& time(base::Time time);
  Params& time(std::optional<base::Time> time) { return time ? this->time(*time) : null(); }
  Params& flag(bool flag);
  Params& null();
  // Arrays.
  Params& texts(const std::vector<std::string>& texts);
  Params& ids(const std::vector<task::TaskId>& ids);
  Params& counts(const std::vector<std::uint64_t>& numbers);
  Params& reals(const std::vector<double>& numbers);
  // One array for each column of the rows. The numbers are PostgreSQL's oids.
  // REQUIRES: each row has values of these types.
  enum class Type : std::uint16_t { bytea = 17, bigint = 20, text = 25, timestamptz = 1184 };
  Params& columns(const std::vector<Params>& rows, const std::vector<Type>& types);

  [[nodiscard]] std::size_t size_bytes() const { return size_bytes_; }

 private:
  friend class Connection;
  struct Value {
    std::string bytes;
    bool is_null, binary;
  };
  Params& add(std::string bytes, bool binary);

  std::vector<Value> values_;
  std::size_t size_bytes_ = 0;
};

// The result of a statement, in the binary format. Rows and columns are counted from 0.
class Rows {
 public:
  struct Clear {
    void operator()(PGresult* result) const { PQclear(result); }
  };
  using Handle = std::unique_ptr<PGresult, Clear>;
  explicit Rows(Handle result) : result_(std::move(result)) {}

  [[nodiscard]] int count() const { return PQntuples(result_.get()); }
  [[nodiscard]] bool empty() const { return count() == 0; }

  // REQUIRES: the column has the matching type: text for text(), bytea for bytes(), bigint or
  // integer for number(), and so on. NULL is returned as an empty text, or as 0.
  [[nodiscard]] bool is_null(int row, int column) const;
  [[nodiscard]] std::string text(int row, int column) const;
  [[nodiscard]] base::Bytes bytes(int row, int column) const;
  [[nodiscard]] std::int64_t number(int row, int column) const;
  [[nodiscard]] std::uint64_t unsigned_number(int row, int column) const;
  [[nodiscard]] double real(int row, int column) const;
  [[nodiscard]] bool flag(int row, int column) const;
  [[nodiscard]] base::Time time(int row, int column) const;
  [[nodiscard]] std::optional<base::Time> optional_time(int row, int column) const;

 private:
  [[nodiscard]] base::ByteView view(int row, int column) const;

  Handle result_;
};

}  // namespace zkp::network::store::postgres
