type Span = { start: number; end: number }
type Context = { sourceCode: { text: string }; report(problem: { node: Span; message: string }): void }

const message = 'Only message folders know languages. Move the text there, or use `locales` of @steward/messages.'

/** Regular expressions are left alone: they read what users type, in whatever language. */
function create(context: Context) {
  const check = (node: Span): void => {
    if (/\p{Script=Han}|zh-CN/u.test(context.sourceCode.text.slice(node.start, node.end)))
      context.report({ node, message })
  }
  return {
    Literal(node: Span): void {
      if (!('regex' in node)) check(node)
    },
    TemplateElement: check,
    JSXText: check,
  }
}

export const inlineTextRule = { create }
