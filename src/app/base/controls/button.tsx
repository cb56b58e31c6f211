import type { LucideIcon } from 'lucide-react';
import type { ComponentProps } from 'react';
import { classes } from '../../../views/ui/classes.ts';
import controls from '../../../views/ui/controls.module.css';

interface ButtonProps extends Omit<ComponentProps<'button'>, 'type'> {
  /** `primary`: the main action of its place. `plain`: without a frame. */
  readonly look?: 'primary' | 'plain' | undefined;
}

/** A button in the lab's style. It submits no form. */
export function Button({ look, className, ...rest }: ButtonProps) {
  return <button type="button" className={classes(controls.button, look && controls[look], className)} {...rest} />;
}

interface IconButtonProps extends ButtonProps {
  readonly Icon: LucideIcon;
  /** px. */
  readonly size: number;
  readonly name: string;
  /** The name is also its tooltip. */
  readonly isTitled?: boolean;
}

/** A button that shows only an icon. By default it is square, and has no frame. */
export function IconButton({ Icon, size, name, isTitled, ...rest }: IconButtonProps) {
  return (
    <Button look="plain" className={controls.icon} aria-label={name} title={isTitled ? name : undefined} {...rest}>
      <Icon size={size} aria-hidden="true" />
    </Button>
  );
}
