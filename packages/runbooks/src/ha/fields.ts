import type { StoredSettings } from '@steward/pve-format'
import type { FieldOptions, FormContext } from '../form/field-types.ts'
import { checklist, text, toggle } from '../form/fields.ts'
import { comment } from '../resource/fields.ts'
import { say } from '../say.ts'
import { firstChoiceOf, parseRule } from './placement.ts'

/** pve-common: src/PVE/JSONSchema.pm, pve-configid */
export const idPattern = /^[A-Za-z][\w-]+$/
export const nameField = (options: FieldOptions = {}) =>
  text({ label: 'ha-rule.name', max: 64, pattern: idPattern, rule: say('ha-rule.name-rule'), ...options })

/** PVE refuses or garbles other characters (docs/dev/pve-behaviour.md §14.4). */
export const commentField = (options: FieldOptions = {}) =>
  comment({ pattern: /^[ -$&-~]+$/, rule: say('ha.comment-rule'), ...options })

const item = /^[A-Za-z0-9][A-Za-z0-9-]{0,62}$/
const nodesIn = (settings: StoredSettings | null): string[] => [...parseRule('', settings ?? {}).priorities.keys()]
const chosenNodes = ({ typed: { nodes } }: FormContext): readonly string[] => (typeof nodes === 'object' ? nodes : [])

/** The fields that rules and groups share. */
export function nodeFields(verb: 'create' | 'edit', shown: (about: FormContext) => boolean = () => true) {
  const editing = (current: NonNullable<FieldOptions['current']>) => verb === 'edit' && { current }
  return {
    nodes: checklist({
      label: 'ha-rule.nodes',
      item,
      min: 1,
      shown,
      // A removed node stays in the list until it is unticked.
      options: ({ nodes, config }) =>
        [...new Set([...nodes.flatMap(({ name, ghost }) => (ghost ? [] : name)), ...nodesIn(config)])]
          .toSorted()
          .map((value) => ({ value })),
      ...editing(nodesIn),
    }).optional(),
    first: checklist({
      label: 'ha-rule.first',
      help: 'ha-rule.first-help',
      item,
      shown: (about) => shown(about) && chosenNodes(about).length > 1,
      options: (about) => chosenNodes(about).map((value) => ({ value })),
      ...editing((settings) => firstChoiceOf(parseRule('', settings))),
    }).optional(),
    strict: toggle({
      label: 'ha-rule.strict',
      help: 'ha-rule.strict-help',
      shown,
      ...(verb === 'create' && { initial: () => false }),
      ...editing((settings) => parseRule('', settings).isStrict),
    }).optional(),
  }
}

type NodeInput = { nodes?: string[] | undefined; first?: string[] | undefined }

/** PVE's `nodes`. Existing priorities stay unless the first choice changes. */
export function printNodes({ nodes, first }: NodeInput, entry: StoredSettings | null): string | undefined {
  if (!nodes && !first) return undefined
  const { priorities } = parseRule('', entry ?? {})
  const lowest = priorities.size > 0 ? Math.min(...priorities.values()) : 0
  const items = [...new Set(nodes ?? priorities.keys())].map((node) => {
    const priority = first ? Number(first.includes(node)) : (priorities.get(node) ?? lowest)
    return priority === 0 ? node : `${node}:${priority}`
  })
  return items.toSorted().join()
}
