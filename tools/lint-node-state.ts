type Span = { start: number; end: number }
type Context = { sourceCode: { text: string }; report(problem: { node: Span; message: string }): void }

const message = 'A node without statistics is not "online" in PVE, but runs. Ask reachOf for what you need of it.'

/** A plugin gets no types, so a node's state is recognised by its value. */
const create = (context: Context) => ({
  BinaryExpression(node: Span & { left: Span; right: Span }): void {
    const sides = [node.left, node.right].map(({ start, end }) => context.sourceCode.text.slice(start, end))
    if (sides.includes("'online'") && sides.some((side) => /state$/i.test(side))) context.report({ node, message })
  },
})

export const nodeStateRule = { create }
