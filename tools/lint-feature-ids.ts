import { existsSync, globSync, readFileSync } from 'node:fs'
import { basename, dirname, join, matchesGlob } from 'node:path'
import type { ESTree, VisitorObject } from 'vite'
import { runbookIds } from '../packages/contracts/src/runbook-traits.ts'

const root = dirname(import.meta.dirname)
const ruleFiles = globSync('packages/diagnostics/src/rules/*/**/*.ts', { cwd: root, exclude: ['**/*.test.ts'] })
export const featureIds: ReadonlySet<string> = new Set([
  ...runbookIds,
  ...ruleFiles.map((file) => basename(file, '.ts')),
])

/** The ad-hoc batch is part of the general machinery. */
const batchId = 'many'

/** A feature's folder says in `feature.json` which runbooks and rules it consists of, as IDs or patterns. */
export function idsOfFolder(folder: string): string[] {
  const file = join(folder, 'feature.json')
  if (existsSync(file)) return JSON.parse(readFileSync(file, 'utf8')).ids
  return dirname(folder).startsWith(root) ? idsOfFolder(dirname(folder)) : []
}

/** Some states, reasons and kinds are spelled like an ID, such as `node-offline`. */
const otherValue = /(?:^|\.)(?:command|kind|name|reason|scope|state|unknown|verdict)$/
const idValue = /(?:^|\.)(?:rule|runbook)$/

type Context = {
  filename: string
  sourceCode: { text: string }
  report(problem: { node: ESTree.Node; message: string }): void
}

function create(context: Context): VisitorObject {
  const textOf = ({ start, end }: ESTree.Node) => context.sourceCode.text.slice(start, end)
  const constants = new Map<string, ESTree.Node>()
  /** Each place that tests a value, with what it is tested against. */
  const tests = new Map<ESTree.Node, readonly (ESTree.Node | null)[]>()

  /** Each pattern or prefix that an ID is tested with. */
  const patterns = new Map<ESTree.Node, 'test' | 'startsWith' | 'endsWith'>()

  function idsMatching(node: ESTree.Node | undefined, method: 'test' | 'startsWith' | 'endsWith'): string[] {
    if (method !== 'test') return stringsIn(node).flatMap((part) => [...featureIds].filter((id) => id[method](part)))
    const literal = node?.type === 'Identifier' ? constants.get(node.name) : node
    if (literal?.type !== 'Literal' || !('regex' in literal)) return []
    return [...featureIds].filter((id) => new RegExp(literal.regex.pattern).test(id))
  }

  /** The strings that an expression stands for, through the file's constants. */
  function stringsIn(node: ESTree.Node | null | undefined, seen: readonly string[] = []): string[] {
    switch (node?.type) {
      case 'Literal':
        return typeof node.value === 'string' ? [node.value] : []
      case 'Identifier':
        return seen.includes(node.name) ? [] : stringsIn(constants.get(node.name), [...seen, node.name])
      case 'ArrayExpression':
        return node.elements.flatMap((element) => stringsIn(element, seen))
      case 'SpreadElement':
        return stringsIn(node.argument, seen)
      case 'TSAsExpression':
      case 'TSSatisfiesExpression':
        return stringsIn(node.expression, seen)
      case 'MemberExpression': {
        // A definition is exported under its ID in camel case, as in `guestPower.id`.
        const name = /^(\w+)\.id$/.exec(textOf(node))?.[1]
        return name ? [name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)] : []
      }
      default:
        return []
    }
  }

  return {
    VariableDeclarator({ id, init }) {
      if (id.type === 'Identifier' && init) constants.set(id.name, init)
    },
    BinaryExpression({ operator, left, right }) {
      if (operator !== '===' && operator !== '!==') return
      if (!otherValue.test(textOf(right))) tests.set(left, [left])
      if (!otherValue.test(textOf(left))) tests.set(right, [right])
    },
    SwitchStatement({ discriminant, cases }) {
      if (!otherValue.test(textOf(discriminant)))
        tests.set(
          discriminant,
          cases.map(({ test }) => test),
        )
    },
    NewExpression({ callee, arguments: [list] }) {
      if (textOf(callee) === 'Set' && list) tests.set(list, [list])
    },
    CallExpression({ callee, arguments: [argument] }) {
      if (callee.type !== 'MemberExpression' || !argument) return
      const method = textOf(callee.property)
      if (method === 'test' && idValue.test(textOf(argument))) patterns.set(callee.object, method)
      if ((method === 'startsWith' || method === 'endsWith') && idValue.test(textOf(callee.object)))
        patterns.set(argument, method)
      const compares = ['some', 'every', 'find'].includes(method) && /[=!]==/.test(textOf(argument))
      if (method === 'includes' || method === 'indexOf' || compares) tests.set(callee.object, [callee.object])
    },
    'Program:exit'() {
      for (const [node, ids] of [
        ...tests.entries().map(([place, values]) => [place, values.flatMap((value) => stringsIn(value))] as const),
        ...patterns.entries().map(([place, method]) => [place, idsMatching(place, method)] as const),
      ]) {
        // A list that also has other words is a list of something else.
        if (ids.length === 0 || !ids.every((id) => featureIds.has(id))) continue
        // A rule's file is named by its ID.
        const own = [batchId, basename(context.filename, '.ts'), ...idsOfFolder(dirname(context.filename))]
        const foreign = ids.filter((id) => !own.some((pattern) => matchesGlob(id, pattern)))
        if (foreign.length === 0) continue
        const message = `This folder is not the feature of ${foreign.join(', ')}. Ask for a trait, or move the code to its feature: see "Features" in docs/architecture.md.`
        context.report({ node, message })
      }
    },
  }
}

export const featureIdsRule = { create }
