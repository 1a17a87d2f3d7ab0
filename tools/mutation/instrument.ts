import { Instrumenter } from '@stryker-mutator/instrumenter'
import { parseSync, Visitor, type ESTree } from 'vite'

export type Mutant = { id: string; file: string; line: number; original: string; replacement: string }
/** `only` limits the mutants to the functions around these offsets. */
export type Source = { file: string; text: string; only?: readonly number[] }
type Span = { start: number; end: number }

const no = (): boolean => false
const silent = {
  isTraceEnabled: no,
  isDebugEnabled: no,
  isInfoEnabled: no,
  isWarnEnabled: no,
  isErrorEnabled: no,
  isFatalEnabled: no,
  trace: no,
  debug: no,
  info: no,
  warn: no,
  error: no,
  fatal: no,
}

/** The code of each file with a switch for every mutant, and the mutants that change more than a message. */
export async function instrument(
  sources: readonly Source[],
): Promise<{ code: Map<string, string>; mutants: Mutant[] }> {
  const result = await new Instrumenter(silent).instrument(
    sources.map(({ file, text }) => ({ name: file, content: text, mutate: true })),
    // The compiler refuses a missing `?.`.
    { plugins: null, legacyDecorators: false, ignorers: [], excludedMutations: ['OptionalChaining'] },
  )
  const mutants = sources.flatMap((source) => {
    const { file, text } = source
    const isWanted = createFilter(source)
    const lineStarts = [0, ...[...text.matchAll(/\n/g)].map(({ index }) => index + 1)]
    const offsetOf = ({ line, column }: { line: number; column: number }) => (lineStarts[line] ?? 0) + column
    return result.mutants.flatMap(({ id, fileName, location, mutatorName, replacement, status }) => {
      const [start, end] = [offsetOf(location.start), offsetOf(location.end)]
      if (fileName !== file || status === 'Ignored' || !isWanted({ start, end }, mutatorName)) return []
      return [{ id, file, line: location.start.line + 1, original: text.slice(start, end), replacement }]
    })
  })
  return { code: new Map(result.files.map(({ name, content }) => [name, withReset(name, content)])), mutants }
}

const nameOf = (node: ESTree.Node): string => (node.type === 'Identifier' ? node.name : '')
const contains = (outer: Span, inner: Span): boolean => outer.start <= inner.start && inner.end <= outer.end

/** The registry keeps the runbooks and schemas that it has imported, so evaluating them again changes nothing. */
const isRegistered = (text: string, { start, end }: Span): boolean =>
  /^(?:defineRunbook\b|z\s*\.)/.test(text.slice(start, end))

function createFilter({ file, text, only }: Source): (mutant: Span, mutator: string) => boolean {
  const skipped: Span[] = []
  const bodies: Span[] = []
  const registered: Span[] = []
  const listItems = new Set<number | undefined>()
  const addBody = ({ body }: { body: Span | null }) => {
    if (body) bodies.push(body)
  }
  new Visitor({
    FunctionDeclaration: addBody,
    FunctionExpression: addBody,
    ArrowFunctionExpression: addBody,
    ArrayExpression: ({ elements }) => elements.forEach((element) => listItems.add(element?.start)),
    CallExpression(node) {
      if (nameOf(node.callee) === 'say') skipped.push(node)
      if (isRegistered(text, node)) registered.push(node)
    },
    NewExpression(node) {
      if (nameOf(node.callee).endsWith('Error')) skipped.push(node)
    },
    Property(node) {
      // A mutated length for `Array.from` can exhaust the memory, which ends the process.
      if (nameOf(node.key) === 'length') skipped.push(node)
      if (/^(?:title|explainFailure)$/.test(nameOf(node.key))) skipped.push(node)
    },
  }).visit(parseSync(file, text).program)

  const bodyAround = (span: Span) => bodies.findLast((body) => contains(body, span))
  const chosen = only?.flatMap((start) => bodyAround({ start, end: start }) ?? [])
  return (mutant, mutator) => {
    const isIn = (spans: readonly Span[]) => spans.some((span) => contains(span, mutant))
    // Other strings are texts and ids, or part of a comparison that has mutants of its own.
    if (mutator === 'StringLiteral' && !listItems.has(mutant.start)) return false
    if (isIn(skipped) || (isIn(registered) && !isIn(bodies))) return false
    return !chosen || isIn(chosen)
  }
}

/** Adds `resetConstants`, so that a mutant of a module's constant takes effect without a new process. */
function withReset(file: string, code: string): string {
  const assignments: string[] = []
  let result = code
  for (const statement of parseSync(file, code).program.body) {
    const node = statement.type === 'ExportNamedDeclaration' ? statement.declaration : statement
    if (node?.type !== 'VariableDeclaration' || node.kind !== 'const') continue
    result = `${result.slice(0, node.start)}let  ${result.slice(node.start + 'const'.length)}`
    for (const { id, init } of node.declarations)
      if (nameOf(id) && init && !isRegistered(code, init))
        assignments.push(`${nameOf(id)} = ${code.slice(init.start, init.end)};`)
  }
  return `${result}\nexport function resetConstants() {\n${assignments.join('\n')}\n}\n`
}
