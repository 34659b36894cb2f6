#pragma once

#include <string>
#include <string_view>

#include <nlohmann/json.hpp>

namespace zkp::prover::solidity {

// Fills in a template as EJS does. It knows only what the files of api/solidity use:
//
//   <%= EXPRESSION %>
//   <% if (COMPARISON) { -%> ... <% } else { -%> ... <% } -%>
//   <% for (let i = 0; i < EXPRESSION; i++) { -%> ... <% } -%>
//
// An operand is a number, which may be in double quotes, `i`, or a member of `data` with any number of [EXPRESSION] after it.
// An expression is an operand, `2 ** A`, `A * B + C` of small numbers or a part of that, the
// comparison `A == B`, or `A == B ? C : D`. The spaces are as shown, and "-%>" ends a line.
//
// REQUIRES: the template keeps to this, its loops are not nested, and each operand is a number or a
// string of digits.
std::string render_ejs(std::string_view text, const nlohmann::json& data);

}  // namespace zkp::prover::solidity
