type WithParameters<Value> = { parameters: Readonly<Record<string, Value>>; lists?: readonly string[] | undefined }

const isList = <Value>({ lists = [] }: WithParameters<Value>, name: string, value: Value): value is Value & string =>
  lists.includes(name) && typeof value === 'string'

/**
 * A call's parameters as name-value pairs, for a form body or a command line, which repeat the name for each item of a
 * list.
 */
export const parameterPairs = <Value>(call: WithParameters<Value>): [string, Value | string][] =>
  Object.entries(call.parameters).flatMap(([name, value]): [string, Value | string][] =>
    isList(call, name, value) ? value.split('\n').map((item) => [name, item]) : [[name, value]],
  )

/** Maps a call's parameters for a format that has arrays of its own. */
export const mapParameters = <Value, Mapped>(
  call: WithParameters<Value>,
  to: { value: (value: Value) => Mapped; list: (items: string[]) => Mapped },
): Record<string, Mapped> =>
  Object.fromEntries(
    Object.entries(call.parameters).map(([name, value]) => [
      name,
      isList(call, name, value) ? to.list(value.split('\n')) : to.value(value),
    ]),
  )
