import { globSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { type ESTree, parseSync, Visitor } from 'vite'

/** An expression that makes a blocking check, an object with a guard, or an expression that a guard refuses with. */
export type Site = {
  kind: 'block' | 'guard' | 'refusal'
  /** `file:line:column kind`, with the file relative to the repository. */
  id: string
  file: string
  start: number
  end: number
}

type Node = ESTree.Node
type Source = {
  file: string
  text: string
  blocks: Node[]
  guards: { owner: Node; property: ESTree.ObjectProperty | ESTree.ObjectMethodProperty }[]
  /** The returned expressions of each function. */
  results: Map<Node, Node[]>
  declarations: { name: string; scope: Node; value: Node }[]
  imports: Map<string, { file: string; name: string }>
}

/** Finds the sites in the product code under `root`. */
export function findSites(root: string): Site[] {
  const sources = new Map<string, Source>()
  const sites = new Map<string, Site>()
  const followed = new Set<Node>()
  const read = (file: string) => readFileSync(join(root, file), 'utf8')

  function sourceOf(file: string): Source {
    const source = sources.get(file) ?? parseSource(file, read(file))
    sources.set(file, source)
    return source
  }

  function add(kind: Site['kind'], { file, text }: Source, { start, end }: Node, shownAt = start): void {
    const lines = text.slice(0, shownAt).split('\n')
    const id = `${file}:${lines.length}:${(lines.at(-1) ?? '').length + 1} ${kind}`
    sites.set(id, { kind, id, file, start, end })
  }

  /** Follows a function into what it returns. With `calls` at 0, the node is the refusal itself. */
  function follow(source: Source, expression: Node, calls: number): void {
    for (const node of alternativesOf(expression)) {
      if (followed.has(node) || node.type === 'Literal') continue
      followed.add(node)
      if (calls === 0) add('refusal', source, node)
      if (node.type === 'CallExpression') follow(source, node.callee, calls + 1)
      if (node.type === 'Identifier' && node.name !== 'say') followName(source, node, calls)
      for (const result of source.results.get(node) ?? []) follow(source, result, calls - 1)
    }
  }

  function followName(source: Source, { name, start }: { name: string; start: number }, calls: number): void {
    const [nearest] = source.declarations
      .filter(({ name: declared, scope }) => declared === name && isInScope(scope, start))
      .toSorted((a, b) => b.scope.start - a.scope.start)
    const imported = source.imports.get(name)
    if (nearest) follow(source, nearest.value, calls)
    else if (imported) followName(sourceOf(imported.file), { name: imported.name, start: -1 }, calls)
  }

  for (const file of globSync('{packages/runbooks,apps/bff}/src/**/*.ts', { cwd: root })) {
    if (/\.test\.ts$|\/testing[/.]/.test(file) || !/block|guard/i.test(read(file))) continue
    const source = sourceOf(file)
    for (const node of source.blocks) add('block', source, node)
    // The server defines no steps; its guards are those of requests and connections.
    if (!file.startsWith('packages/runbooks')) continue
    for (const { owner, property } of source.guards) {
      add('guard', source, owner, property.start)
      follow(source, property.value, 1)
    }
  }
  return [...sites.values()].toSorted((a, b) => a.id.localeCompare(b.id, 'en', { numeric: true }))
}

const isInScope = ({ type, start, end }: Node, at: number): boolean => type === 'Program' || (start <= at && at < end)

/** The expressions whose value an expression can have. */
function alternativesOf(node: Node): Node[] {
  switch (node.type) {
    case 'ConditionalExpression':
      return [node.consequent, node.alternate].flatMap(alternativesOf)
    case 'LogicalExpression':
      return (node.operator === '&&' ? [node.right] : [node.left, node.right]).flatMap(alternativesOf)
    case 'AwaitExpression':
      return alternativesOf(node.argument)
    case 'ParenthesizedExpression':
    case 'TSAsExpression':
    case 'TSSatisfiesExpression':
      return alternativesOf(node.expression)
    default:
      return [node]
  }
}

const nameOf = (node: Node): string => (node.type === 'Identifier' ? node.name : '')
const makesBlock = (node: Node): boolean => ['block', 'overridableBlock'].includes(nameOf(node))
const isBlockLevel = (node: Node): boolean => node.type === 'Literal' && node.value === 'block'

function parseSource(file: string, text: string): Source {
  const { program, errors } = parseSync(file, text)
  if (errors[0]) throw new SyntaxError(`${file}: ${errors[0].message}`)
  const source: Source = {
    file,
    text,
    blocks: [],
    guards: [],
    results: new Map(),
    declarations: [],
    imports: new Map(),
  }
  const functions: Node[] = []
  const scope = () => functions.at(-1) ?? program
  const leave = () => void functions.pop()
  function enter(node: ESTree.Function | ESTree.ArrowFunctionExpression): void {
    if (node.id) source.declarations.push({ name: node.id.name, scope: scope(), value: node })
    source.results.set(node, node.body && node.body.type !== 'BlockStatement' ? [node.body] : [])
    functions.push(node)
  }
  new Visitor({
    FunctionDeclaration: enter,
    FunctionExpression: enter,
    ArrowFunctionExpression: enter,
    'FunctionDeclaration:exit': leave,
    'FunctionExpression:exit': leave,
    'ArrowFunctionExpression:exit': leave,
    ReturnStatement({ argument }) {
      if (argument) source.results.get(scope())?.push(argument)
    },
    VariableDeclarator({ id, init }) {
      if (init) source.declarations.push({ name: nameOf(id), scope: scope(), value: init })
    },
    ImportDeclaration({ source: { value: path }, specifiers }) {
      for (const specifier of specifiers)
        if (specifier.type === 'ImportSpecifier' && path.startsWith('.'))
          source.imports.set(specifier.local.name, {
            file: join(dirname(file), path),
            name: nameOf(specifier.imported),
          })
    },
    CallExpression(node) {
      if (alternativesOf(node.callee).some(makesBlock)) source.blocks.push(node)
    },
    ObjectExpression(owner) {
      for (const property of owner.properties) {
        if (property.type !== 'Property') continue
        const name = nameOf(property.key)
        if (name === 'guard') source.guards.push({ owner, property })
        if (name === 'level' && alternativesOf(property.value).some(isBlockLevel)) source.blocks.push(owner)
      }
    },
  }).visit(program)
  return source
}
