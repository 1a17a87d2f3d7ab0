type Span = { start: number; end: number }
type Call = Span & { callee: Span; arguments: readonly Span[] }
type Context = { sourceCode: { text: string }; report(problem: { node: Span; message: string }): void }

const message = 'every() is true for an empty list. Write expect(new Set(list.map(…))).toEqual(new Set([true])).'

const create = (context: Context) => ({
  CallExpression(node: Call): void {
    const textOf = (span: Span | undefined) => (span ? context.sourceCode.text.slice(span.start, span.end) : '')
    if (/^expect(?:\.soft)?$/.test(textOf(node.callee)) && textOf(node.arguments[0]).includes('.every('))
      context.report({ node, message })
  },
})

export const everyRule = { create }
