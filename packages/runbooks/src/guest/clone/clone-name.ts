/**
 * The name of one clone. "#" in the name becomes its number; without "#", a number is only added if there are several
 * clones.
 */
export const cloneName = ({ name, count }: { name: string; count: number }, at: number): string =>
  name.includes('#')
    ? name.replaceAll(/#+/g, (marks) => String(at + 1).padStart(marks.length, '0'))
    : count === 1
      ? name
      : `${name}-${at + 1}`
