/** Renders a Markdown table for a generated page. */
export const markdownTable = (head: readonly string[], rows: readonly (readonly string[])[]) =>
  [
    `| ${head.join(' | ')} |`,
    `|${head.map(() => '---').join('|')}|`,
    ...rows.map((row) => `| ${row.join(' | ')} |`),
  ].join('\n')
export const inlineCode = (text: string) => `\`${text}\``
export const generatedPage = (title: string, intro: string, body: string) =>
  `<!-- Written by \`pnpm generate\`. -->\n\n# ${title}\n\n${intro}\n\n${body}\n`
