type Span = { start: number; end: number }
type Context = { sourceCode: { text: string }; report(problem: { node: Span; message: string }): void }

/** Calls that hide something from the compiler. */
const forbidden = [
  [/^Object\(/, 'Object(x) returns any. Narrow the value, or read it with propertiesOf.'],
  [
    /^(?:\w+\??\.)*runbook\??\.(?:startsWith|endsWith|includes|match)\(|^[^\s]*\.test\((?:\w+\.)*runbook\)$/,
    'A new runbook would be missed. Declare what it is in runbook-traits.ts, and ask traitsOf.',
  ],
] as const

const create = (context: Context) => ({
  CallExpression(node: Span): void {
    const text = context.sourceCode.text.slice(node.start, node.end)
    for (const [pattern, message] of forbidden) if (pattern.test(text)) context.report({ node, message })
  },
})

export const uncheckedRule = { create }
