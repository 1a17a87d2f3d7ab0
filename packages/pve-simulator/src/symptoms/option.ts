/** One option of a value such as `virtio=…,bridge=vmbr0,tag=30`. */
export const optionOf = (value: string | number | undefined, name: string): string | undefined =>
  String(value ?? '')
    .split(',')
    .find((part) => part.startsWith(`${name}=`))
    ?.slice(name.length + 1)
