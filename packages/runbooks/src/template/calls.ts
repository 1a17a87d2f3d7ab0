import { pveAct, type PveAct } from '../acts.ts'
import { parameterPairs } from '../list-parameters.ts'
import { decodePath, type ActText } from '../text.ts'

type Call = {
  node: string | null
  parameters?: Readonly<Record<string, ActText>>
  lists?: readonly string[]
  task?: PveAct['task']
  asRoot?: boolean
}

const verbs = { POST: 'create', PUT: 'set', DELETE: 'delete' } as const

/** A call with its equivalent for a shell: `qm` reads keys from files, `pvesh` accepts everything that the API does. */
export const pveshAct = (
  method: PveAct['method'],
  to: ActText,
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
      decodePath(to),
      ...parameterPairs({ parameters, lists }).flatMap(([name, value]) => [`--${name}`, value]),
    ],
  })
