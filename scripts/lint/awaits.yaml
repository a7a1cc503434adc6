# A clang-tidy check for the expressions with co_await that GCC miscompiles. It is not in .clang-tidy,
# because it runs on the older files too.
#
# GCC 16 evaluates temporaries in the branch of ?:, && or || that is not taken. It also leaks the first
# members of an aggregate if the coroutine is destroyed while it awaits a later one.
InheritParentConfig: true
Checks: custom-miscompiled-await
CustomChecks:
  - Name: miscompiled-await
    # forCallable leaves out the bodies of lambdas. An aggregate that is initialized with parentheses
    # has no matcher, so it is found by excluding the other expressions of class type.
    Query: |
      match exprWithCleanups(
        hasDescendant(coawaitExpr(forCallable(decl().bind("coroutine")))),
        forCallable(equalsBoundNode("coroutine")),
        hasDescendant(expr(
          anyOf(
            initListExpr(hasDescendant(coawaitExpr())),
            expr(hasType(hasCanonicalType(recordType())),
                 hasDescendant(coawaitExpr()),
                 unless(anyOf(invocation(), castExpr(), memberExpr(), unaryOperator(), parenExpr(),
                              arraySubscriptExpr(), coawaitExpr(), lambdaExpr(), opaqueValueExpr(),
                              cxxBindTemporaryExpr(), materializeTemporaryExpr()))),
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
