import { pveAct, type PveAct } from '../acts.ts'
import { parameterPairs } from '../list-parameters.ts'
import { decoded, type Text } from '../text.ts'

type Call = {
  node: string | null
  parameters?: Readonly<Record<string, Text>>
  lists?: readonly string[]
  task?: PveAct['task']
  asRoot?: boolean
}

const verbs = { POST: 'create', PUT: 'set', DELETE: 'delete' } as const

/** A call with its equivalent for a shell: `qm` reads keys from files, `pvesh` accepts everything that the API does. */
export const call = (
  method: PveAct['method'],
  to: Text,
  { node, parameters = {}, lists, task = null, asRoot = false }: Call,
): PveAct =>
  pveAct(method, to, {
    node,
    parameters,
    ...(lists && { lists }),
    task,
    asRoot,
    shell: [
      'pvesh',
      verbs[method],
      decoded(to),
      ...parameterPairs({ parameters, lists }).flatMap(([name, value]) => [`--${name}`, value]),
    ],
  })
