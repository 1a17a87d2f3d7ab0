import type { World } from './world.ts'

/** Parses an option of the datacenter that is a property string, such as `lower=100,upper=200`. */
export const propertiesOfOption = ({ options }: World, name: string): Readonly<Record<string, string>> =>
  Object.fromEntries(
    (options[name]?.split(',') ?? []).map((part) => [part.split('=')[0] ?? '', part.split('=').slice(1).join('=')]),
  )
