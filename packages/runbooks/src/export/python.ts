import type { PlannedStep, PlannedText } from '@steward/contracts'
import { mapParameters } from '../list-parameters.ts'
import { say } from '../say.ts'
import {
  commentLine,
  connectionSuffix,
  outputsUsedFromStep,
  isPveAct,
  manualStepLines,
  secretsOf,
  placeholderVariable,
  type ExportInput,
  type ExportResult,
  type ExportedStep,
} from './common.ts'
import { configChangedMessage } from './config-guard.ts'
import { declaredStateOf, type DeclaredVm, type DeclaredState } from './desired-state.ts'
import { commonNotes } from './notes.ts'

const head = `import os
import sys
import time
from urllib.parse import quote, unquote, urlsplit

from proxmoxer import ProxmoxAPI, ResourceException

url = urlsplit(os.environ["PVE_URL"])
user, secret = os.environ["PVE_TOKEN"].split("=", 1)
user, token = user.split("!", 1)
pve = ProxmoxAPI(
    url.hostname,
    port=url.port or 8006,
    user=user,
    token_name=token,
    token_value=secret,
    verify_ssl=os.environ.get("PVE_CA") or True,
    timeout=60,
)


def run(answer):
    """Waits for the task that PVE may have started."""
    if not str(answer).startswith("UPID:"):
        return
    task = pve.nodes(answer.split(":")[1]).tasks(answer)
    while task.status.get()["status"] != "stopped":
        time.sleep(1)
    end = task.status.get()["exitstatus"]
    if end != "OK" and not end.startswith("WARNINGS"):
        sys.exit(f"{answer}: {end}")
`

const asBefore = `

def as_before(guest, lines):
    """Whether these lines of its configuration are still as they were, or still missing."""
    try:
        config = pve(f"{guest}/config").get()
    except ResourceException as error:
        if "does not exist" not in str(error):
            raise
        print(f"{guest} does not exist. Nothing is sent.", file=sys.stderr)
        return False
    other = [key for key, line in lines.items() if config.get(key) != line]
    for key in other:
        print(f"{key} ${configChangedMessage}", file=sys.stderr)
    return not other
`

/** Python helpers that are idempotent: running them again changes nothing. */
const ensure = `
changed = False


def note(text):
    global changed
    changed = True
    print(text, flush=True)


for storage, content in contents.items():
    present = set(pve.storage(storage).get()["content"].split(",")) - {"none"}
    missing = set(content.split(",")) - present
    if missing:
        note(f"{storage}: content {content}")
        pve.storage(storage).put(content=",".join(sorted(present | missing)))

for image in images:
    storage = pve.nodes(image["node"]).storage(image["storage"])
    volume = f'{image["storage"]}:import/{image["options"]["filename"]}'
    if volume not in [file["volid"] for file in storage.content.get(content="import")]:
        note(f"download {volume}")
        run(storage("download-url").post(content="import", **image["options"]))


def same(key, kept, wanted):
    """PVE sorts tags and makes them small, and may escape other letters of a value."""
    if key == "tags":
        return set(kept.lower().split(";")) == set(wanted.lower().replace(",", ";").replace(" ", ";").split(";"))
    return unquote(str(kept)).strip() == unquote(str(wanted)).strip()


def size_of(line):
    """The size in the line of a disk, such as 512M or 40G, in bytes."""
    size = next((part[5:] for part in line.split(",") if part.startswith("size=")), "0")
    return float(size.rstrip("KMGT")) * 1024 ** (" KMGT".find(size[-1]) if size[-1] in "KMGT" else 0)


def guests():
    """Names as each node tells them: the cluster's own list is some seconds behind."""
    found = {one["vmid"]: one for one in pve.cluster.resources.get(type="vm")}
    for node in pve.nodes.get():
        if node["status"] == "online":
            for one in pve.nodes(node["node"]).qemu.get():
                found[int(one["vmid"])] = {**one, "node": node["node"]}
    return found.values()


for vm in vms:
    key, value = ("vmid", int(vm["vmid"])) if vm["vmid"] else ("name", vm["name"])
    there = [one for one in guests() if one.get(key) == value]
    if there and (there[0].get("name") != vm["name"] or there[0].get("type") == "lxc"):
        sys.exit(f'VMID {there[0]["vmid"]} belongs to another guest: {there[0].get("name")}')
    node = there[0]["node"] if there else vm["node"]
    vmid = there[0]["vmid"] if there else vm["vmid"] or pve.cluster.nextid.get()
    qemu = pve.nodes(node).qemu(vmid)
    if not there:
        note(f'create {vm["name"]} ({vmid})')
        if vm["source"]:
            run(pve.nodes(vm["source"]["node"]).qemu(vm["source"]["vmid"]).clone.post(newid=vmid, name=vm["name"], **vm["clone"]))
        else:
            run(pve.nodes(node).qemu.post(vmid=vmid, name=vm["name"], **vm["options"]))
    config = qemu.config.get()
    if there and vm["template"] and not config.get("template"):
        sys.exit(f'{vm["name"]} ({vmid}) exists and is not a template. Remove or rename it.')
    if vm["source"]:
        # PVE never tells a password: that of the source is replaced once, and then stays.
        new = {
            key: value
            for key, value in vm["options"].items()
            if not there or key not in config or (key != "cipassword" and not same(key, config[key], value))
        }
        if new:
            note(f'{vm["name"]}: set {", ".join(new)}')
            run(qemu.config.post(**new))
    if vm["grown"] and size_of(config[vm["grown"]["disk"]]) < size_of(f'size={vm["grown"]["size"]}'):
        note(f'{vm["name"]}: {vm["grown"]["disk"]} to {vm["grown"]["size"]}')
        run(qemu.resize.put(**vm["grown"]))
    if vm["template"] and not config.get("template"):
        note(f'{vm["name"]}: convert to template')
        run(qemu.template.post())
    if vm["started"] and qemu.status.current.get()["status"] != "running":
        note(f'{vm["name"]}: start')
        run(qemu.status.start.post())

print("changed" if changed else "nothing to change")`

/**
 * Exports a plan as a Python program for `proxmoxer`. Permanent objects are created if they are missing; other calls
 * are made in order.
 */
export function toPython(plan: ExportInput): ExportResult {
  const { title, steps, translate } = plan
  const lasting = declaredStateOf(steps)
  const lines = [
    '#!/usr/bin/env python3',
    commentLine(translate(title)),
    head + (!lasting && steps.some(({ before }) => before) ? asBefore : ''),
    ...secretsOf(steps).map((name) => `${name} = os.environ["${name}"]`),
    ...(lasting
      ? [dataOf(lasting), ensure]
      : steps.flatMap((step, at) => [...callOf(step, translate), ...askFor(steps, at)])),
  ]
  return {
    text: `${lines.join('\n').trimEnd()}\n`,
    notes: [
      ...commonNotes(steps),
      say('export.python-environment'),
      ...(steps.some(({ act }) => isPveAct(act) && act.asRoot) ? [say('export.root-ticket')] : []),
      ...(steps.some(({ act }) => act.kind === 'shell') ? [say('export.shell-left-out')] : []),
      ...(steps.some((step) => connectionSuffix(step) !== '') ? [say('export.elsewhere')] : []),
    ],
  }
}

const askFor = (steps: readonly PlannedStep[], at: number): string[] =>
  outputsUsedFromStep(steps, at + 1).map(
    (blank) => `${placeholderVariable(blank)} = input("${placeholderVariable(blank)}: ")`,
  )

function callOf(step: ExportedStep, translate: ExportInput['translate']): string[] {
  const { title, act } = step
  const about = ['', commentLine(translate(title))]
  if (act.kind === 'look') return about
  if (act.kind === 'person') return [...about, ...manualStepLines(act, translate)]
  if (act.kind === 'shell') return [...about, commentLine(`in a root shell of ${act.node}: ${act.command}`)]
  const path = sum(act.path, (name) => `quote(${name}, safe="")`)
  const verb = act.method.toLowerCase()
  const parameters = mapParameters<PlannedText, Data>(act, { value: (value) => value, list: (list) => ({ list }) })
  const call = `run(pve(${path}).${verb}(**${literal(parameters)}))`
  if (connectionSuffix(step) !== '') return [...about, commentLine(call)]
  const { before } = step
  if (!before) return [...about, call]
  return [
    ...about,
    `if as_before(${JSON.stringify(before.guest)}, ${literal(before.lines)}):`,
    `    ${call.replaceAll('\n', '\n    ')}`,
  ]
}

/** JSON strings are also valid in Python. */
const sum = (text: PlannedText, say: (name: string) => string = (name) => name): string =>
  typeof text === 'string'
    ? JSON.stringify(text)
    : text.map((part) => (typeof part === 'string' ? JSON.stringify(part) : say(placeholderVariable(part)))).join(' + ')

/** Data to print in Python's syntax. A text with placeholders becomes a concatenation of strings and variables. */
type Data = PlannedText | number | boolean | null | Listed | { readonly [name: string]: Data | undefined }
type Listed = { readonly list: readonly Data[] }
const isText = (value: Data): value is PlannedText => typeof value === 'string' || Array.isArray(value)
const isList = (value: object): value is Listed => 'list' in value

function literal(value: Data, indent = ''): string {
  if (value === null) return 'None'
  if (typeof value === 'boolean') return value ? 'True' : 'False'
  if (typeof value === 'number') return String(value)
  if (isText(value)) return sum(value)
  const inner = `${indent}    `
  const [open, close] = isList(value) ? ['[', ']'] : ['{', '}']
  const parts = isList(value)
    ? value.list.map((item) => literal(item, inner))
    : Object.entries(value).flatMap(([name, item]) =>
        item === undefined ? [] : [`${JSON.stringify(name)}: ${literal(item, inner)}`],
      )
  return parts.length === 0
    ? `${open}${close}`
    : [open, ...parts.map((part) => `${inner}${part},`), `${indent}${close}`].join('\n')
}

function dataOf({ contents, images, vms }: DeclaredState): string {
  const files = images.map(({ node, storage, file, url, sum: checksum }) => ({
    node,
    storage,
    options: {
      filename: file,
      url,
      ...(checksum && { checksum: checksum.value, 'checksum-algorithm': checksum.algorithm }),
    },
  }))
  return [
    `contents = ${literal(Object.fromEntries(contents.map(({ storage, content }) => [storage, content])))}`,
    `images = ${literal({ list: files })}`,
    `vms = ${literal({ list: vms.map(dataOfVm) })}`,
  ].join('\n')
}

const dataOfVm = ({ name, node, vmid, source, options, grown, template, started }: DeclaredVm): Data => ({
  name,
  node,
  vmid,
  source: source && { node: source.node, vmid: source.vmid },
  clone: source
    ? {
        full: source.full ? '1' : '0',
        ...(source.storage !== null && { storage: source.storage }),
        ...(source.pool !== null && { pool: source.pool }),
        ...(source.node !== node && { target: node }),
      }
    : undefined,
  options,
  grown,
  template,
  started,
})
