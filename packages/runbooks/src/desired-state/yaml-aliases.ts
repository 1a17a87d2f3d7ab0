import { isAlias, isMap, isScalar, isSeq, visit, type Alias, type Document, type Node } from 'yaml'
import type { RunMessageKey } from '../say.ts'

/** Ten for each guest of the largest document. Those inside an anchor count each time that it is used. */
const maxAliases = 500

type AliasError = { offset: number; key: RunMessageKey }
const errorAt = ({ range }: Node, key: RunMessageKey): AliasError => ({ offset: range?.[0] ?? 0, key })

/** Checks aliases before they are followed: a few lines can expand to gigabytes, or never end. */
export function findAliasError(document: Document, maxCharacters: number): AliasError | null {
  const anchors = new Map<string, Node>()
  const targets = new Map<Alias, Node | undefined>()
  const merges: { key: Node; sources: unknown[] }[] = []
  visit(document, {
    Node(_, node) {
      if (isAlias(node)) targets.set(node, anchors.get(node.source))
      else if (node.anchor !== undefined) anchors.set(node.anchor, node)
    },
    Pair(_, { key, value }) {
      if (isScalar(key) && key.source === '<<') merges.push({ key, sources: isSeq(value) ? value.items : [value] })
    },
  })
  const uses = [...targets.keys()]
  let characters = 0
  for (const alias of uses) {
    const target = targets.get(alias)
    if (!target?.range) return errorAt(alias, 'wanted.no-anchor')
    characters += target.range[1] - target.range[0]
    if (uses.length > maxAliases || characters > maxCharacters) return errorAt(alias, 'wanted.alias')
    visit(target, { Alias: (_, inner) => void uses.push(inner) })
  }
  const wrong = merges.find(({ sources }) => sources.some((node) => !isMap(isAlias(node) ? targets.get(node) : node)))
  return wrong ? errorAt(wrong.key, 'wanted.merge') : null
}
