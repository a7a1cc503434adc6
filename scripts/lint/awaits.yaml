# A clang-tidy check for the expressions with co_await that GCC miscompiles. It is not in .clang-tidy,
# because version 14 cannot read custom checks.
#
# GCC 12 copies an aggregate or a lambda in such an expression byte by byte, and then destroys both
# copies. It also evaluates temporaries in the branch of ?:, && or || that is not taken.
InheritParentConfig: true
Checks: custom-miscompiled-await
CustomChecks:
  - Name: miscompiled-await
    # A bound temporary is one with a destructor. Unless a function or a constructor made it, it is an
    # aggregate or a lambda. forCallable leaves out the bodies of lambdas.
    Query: |
      match exprWithCleanups(
        hasDescendant(coawaitExpr(forCallable(decl().bind("coroutine")))),
        forCallable(equalsBoundNode("coroutine")),
        hasDescendant(expr(
          anyOf(
            expr(anyOf(cxxBindTemporaryExpr(), cxxNewExpr()),
                 unless(has(expr(ignoringParenCasts(invocation()))))),
            initListExpr(hasDescendant(coawaitExpr())),
            conditionalOperator(),
            binaryOperator(hasAnyOperatorName("&&", "||"))),
          forCallable(equalsBoundNode("coroutine"))).bind("part"))
      ).bind("expression")
    Diagnostic:
      - BindName: expression
        Message: GCC may miscompile this expression with co_await
        Level: Warning
      - BindName: part
        Message: compute this part in a statement of its own
        Level: Note
