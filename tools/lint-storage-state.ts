type Span = { start: number; end: number }
type Context = { sourceCode: { text: string }; report(problem: { node: Span; message: string }): void }

const message = 'PVE calls a hanging storage available. Ask storageVerdict, isStorageActive or acceptsData instead.'

/** A plugin gets no types, so a storage's state is recognised by its value, or by the annotation of a parameter. */
function create(context: Context) {
  const textOf = ({ start, end }: Span) => context.sourceCode.text.slice(start, end)

  function checkParameters({ params, body }: { params: Span[]; body: Span | null }): void {
    for (const node of params) {
      const [, name, pattern = ''] = /^(?:(\w+)\??|(\{[^}]*\})): StorageRow\b/.exec(textOf(node)) ?? []
      const read = new RegExp(String.raw`\b${name}\??\.state\b|\bstate\b[^{}]*\} = ${name}$`, 'm')
      if (name && body ? read.test(textOf(body)) : /\bstate\b/.test(pattern)) context.report({ node, message })
    }
  }
  return {
    BinaryExpression(node: Span & { left: Span; right: Span }): void {
      const sides = [node.left, node.right].map(textOf)
      if (sides.includes("'available'") && sides.some((side) => /\bstate$/.test(side)))
        context.report({ node, message })
    },
    ArrowFunctionExpression: checkParameters,
    FunctionDeclaration: checkParameters,
    FunctionExpression: checkParameters,
  }
}

export const storageStateRule = { create }
