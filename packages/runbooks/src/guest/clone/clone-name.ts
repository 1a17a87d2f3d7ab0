type Naming = { name: string; count: number; firstNumber?: number | undefined }

/** "#" in the name stands for the number; without "#", a number is only added if there are several clones. */
const patternOf = ({ name, count }: Naming): string => (name.includes('#') || count === 1 ? name : `${name}-#`)

export const cloneName = (naming: Naming, at: number): string =>
  patternOf(naming).replaceAll(/#+/g, (marks) => String(at + (naming.firstNumber ?? 1)).padStart(marks.length, '0'))

export const maxFirstNumber = 9999

/** The number after the highest one among the guests with such a name. A gap may be a guest that others still know. */
export function nextCloneNumber(naming: Naming, guests: readonly { name: string | null }[]): number {
  const start = patternOf(naming).indexOf('#')
  if (start === -1) return 1
  const numbers = guests.flatMap(({ name }) => {
    const firstNumber = Number.parseInt(name?.slice(start) ?? '', 10)
    const isSame = cloneName({ ...naming, firstNumber }, 0).toLowerCase() === name?.toLowerCase()
    return isSame && firstNumber < maxFirstNumber ? firstNumber : []
  })
  return Math.max(0, ...numbers) + 1
}
