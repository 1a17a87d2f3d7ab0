/** The properties of a value whose type is not known, such as the input of any runbook; none if it is no object. */
export const propertiesOf = (value: unknown): Readonly<Record<string, unknown>> =>
  typeof value === 'object' ? { ...value } : {}

/** Its strings and numbers, as text. */
export const textPropertiesOf = (value: unknown): Readonly<Record<string, string>> =>
  Object.fromEntries(
    Object.entries(propertiesOf(value)).flatMap(([name, item]) =>
      typeof item === 'string' || typeof item === 'number' ? [[name, String(item)]] : [],
    ),
  )
