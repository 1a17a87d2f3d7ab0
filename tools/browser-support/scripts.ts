import type { Identifier } from '@mdn/browser-compat-data'
import { type AnyNode, type ecmaVersion, parse, type CallExpression, type NewExpression } from 'acorn'
import { simple } from 'acorn-walk'
import { type Browsers, childrenOf, compatData, featureAt, isMissing } from './compat-data.ts'

const { api, javascript } = compatData
const builtins = featureAt(javascript, 'builtins')
const instances = new Map(
  Object.entries({ navigator: 'Navigator', document: 'Document', crypto: 'Crypto', performance: 'Performance' }),
)

const globalNamed = (name: string) =>
  featureAt(builtins, name) ?? featureAt(api, name) ?? featureAt(api, 'Window', name)

function memberOf(owner: string, name: string): Identifier | undefined {
  if (['window', 'self', 'globalThis'].includes(owner)) return globalNamed(name)
  const type = instances.get(owner)
  return type
    ? featureAt(api, type, name)
    : (featureAt(builtins, owner, name) ?? featureAt(api, owner, `${name}_static`))
}

/** Built code has no types, so a method counts as missing if all of these that have one of its name lack it. */
const methods = Map.groupBy(
  [
    ...'Array String Object Promise Map Set RegExp Number Date Function ArrayBuffer Uint8Array'
      .split(' ')
      .map((name) => featureAt(builtins, name)),
    ...'Node Element HTMLElement HTMLDialogElement HTMLFormElement HTMLInputElement Document EventTarget AbortSignal Blob Response WebSocket CanvasRenderingContext2D'
      .split(' ')
      .map((name) => featureAt(api, name)),
  ].flatMap(childrenOf),
  ([name]) => name,
)

const regexFeatures = [
  [/\(\?<[=!]/, 'lookbehind_assertion'],
  [/\(\?<\w/, 'named_capturing_group'],
  [/\\p\{/i, 'unicode_character_class_escape'],
  [/\(\?[ims-]+:/, 'modifier'],
] as const
const regexFlags = { s: 'dotAll', d: 'hasIndices', v: 'unicodeSets' }

const propertyOf = (node: AnyNode): string =>
  node.type === 'MemberExpression' && !node.computed && node.property.type === 'Identifier' ? node.property.name : ''

function textOf(node: AnyNode | undefined): string {
  if (node?.type === 'TemplateLiteral') return node.quasis.map(({ value }) => value.cooked).join('')
  return node?.type === 'Literal' && typeof node.value === 'string' ? node.value : ''
}

/** `Object.keys(a)` is an array, `a.keys()` an iterator. */
function isIterator(node: AnyNode): boolean {
  if (node.type !== 'CallExpression') return false
  const name = propertyOf(node.callee)
  return name === 'matchAll' || (['keys', 'values', 'entries'].includes(name) && node.arguments.length === 0)
}

/** The syntax and APIs in a script that one of the browsers lacks. */
export function unsupportedInScript(code: string, browsers: Browsers, edition: ecmaVersion): string[] {
  const found = new Set<string>()
  const check = (name: string, feature: Identifier | undefined) => {
    if (isMissing(feature, browsers)) found.add(name)
  }
  const checkRegex = (pattern: string, flags: string) => {
    for (const [syntax, name] of regexFeatures)
      if (syntax.test(pattern)) check(`RegExp ${name}`, featureAt(javascript, 'regular_expressions', name))
    for (const [flag, name] of Object.entries(regexFlags))
      if (flags.includes(flag)) check(`RegExp ${name}`, featureAt(builtins, 'RegExp', name))
  }
  const checkCall = ({ callee, arguments: [first, second] }: CallExpression | NewExpression) => {
    // The build turns a literal that is too new into a call, which only fails later.
    if (callee.type === 'Identifier' && callee.name === 'RegExp') checkRegex(textOf(first), textOf(second))
    if (callee.type !== 'MemberExpression') return
    const name = propertyOf(callee)
    if (callee.object.type === 'Identifier' && memberOf(callee.object.name, name)) return
    if (isIterator(callee.object)) check(`Iterator.${name}`, featureAt(builtins, 'Iterator', name))
    else if (methods.get(name)?.every(([, method]) => isMissing(method, browsers))) found.add(`.${name}()`)
  }
  try {
    // Browsers had import.meta two years before the standard.
    const program = parse(code.replaceAll('import.meta', 'import_meta'), {
      ecmaVersion: edition,
      sourceType: edition === 5 ? 'script' : 'module',
    })
    simple(program, {
      // Short names are the minifier's.
      Identifier: ({ name }) => name.length > 3 && check(name, globalNamed(name)),
      MemberExpression(node) {
        if (node.object.type !== 'Identifier') return
        check(`${node.object.name}.${propertyOf(node)}`, memberOf(node.object.name, propertyOf(node)))
      },
      Literal: ({ regex }) => regex && checkRegex(regex.pattern, regex.flags),
      CallExpression: checkCall,
      NewExpression: checkCall,
    })
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error
    found.add(`syntax newer than ES${edition}: ${error.message}`)
  }
  return [...found]
}
