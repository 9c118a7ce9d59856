/** The pictures of a message that has not been sent yet. They stay in the browser until it is. */
import { el } from './dom.ts';
import type { messages } from './widget-messages.ts';

type Texts = (typeof messages)[keyof typeof messages];
type Limits = { types: string[]; megabytes: number; perMessage: number };

const limits: Limits = JSON.parse(
  document.querySelector<HTMLMetaElement>('meta[name=pictures]')?.content ?? '',
);

/** Takes the pictures that are pasted or dropped anywhere in the frame. */
export const pictureTray = (texts: () => Texts) => {
  const pictures = new Map<File, HTMLElement>();
  const list = el('ul', { class: 'pictures' });
  const alert = el('p', { role: 'alert' });
  const picker = el('input', { type: 'file', accept: limits.types.join(), multiple: true, hidden: true });
  const button = el('button', { type: 'button', class: 'attach' }, '+');

  const remove = (file: File): void => {
    pictures.get(file)?.remove();
    pictures.delete(file);
    alert.textContent = '';
  };
  const refusalOf = ({ type, size }: File): string | undefined => {
    const t = texts();
    if (!limits.types.includes(type)) return t.notPicture;
    if (size > limits.megabytes * 1024 * 1024) return t.tooLarge.replace('{max}', `${limits.megabytes}`);
    return pictures.size < limits.perMessage ? undefined : t.tooMany.replace('{max}', `${limits.perMessage}`);
  };
  const addOne = (file: File): void => {
    const image = el('img', { src: URL.createObjectURL(file), alt: file.name });
    image.addEventListener('load', () => URL.revokeObjectURL(image.src));
    const cross = el(
      'button',
      { 'type': 'button', 'class': 'remove', 'aria-label': `${texts().remove} ${file.name}` },
      '×',
    );
    cross.addEventListener('click', () => {
      remove(file);
      button.focus();
    });
    pictures.set(file, list.appendChild(el('li', {}, image, cross)));
  };
  const add = (files: Iterable<File>): void => {
    alert.textContent = '';
    for (const file of files) {
      const refusal = refusalOf(file);
      if (refusal === undefined) addOne(file);
      else alert.append(`${file.name} — ${refusal}\n`);
    }
  };

  button.addEventListener('click', () => picker.click());
  picker.addEventListener('change', () => {
    add(picker.files ?? []);
    // Otherwise the same file cannot be chosen again.
    picker.value = '';
  });
  document.addEventListener('paste', (event) => {
    const { files, types } = event.clipboardData ?? new DataTransfer();
    // Excel and Word put a picture of the copied text beside the text.
    if (files.length === 0 || (types.includes('text/plain') && types.includes('text/html'))) return;
    event.preventDefault();
    add(files);
  });
  for (const name of ['dragover', 'drop'] as const)
    document.addEventListener(name, (event) => {
      if (!event.dataTransfer?.types.includes('Files')) return;
      event.preventDefault();
      if (name === 'drop') add(event.dataTransfer.files);
    });
  return { element: el('div', {}, alert, list, picker), button, files: () => [...pictures.keys()], remove };
};
